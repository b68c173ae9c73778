/** For an object that is built field by field, and is read-only afterwards. */
export type Mutable<T> = { -readonly [Name in keyof T]: T[Name] };
