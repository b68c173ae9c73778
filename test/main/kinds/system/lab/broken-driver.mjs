// A driver that cannot be loaded.
const name = "no-such-package";
await import(name);
