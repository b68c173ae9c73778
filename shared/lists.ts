/**
 * The empty list, shared by everything that is usually empty. It is not frozen, and it has held an object: JavaScript
 * engines compile a loop well only when all lists that reach it are stored in the same way.
 */
export const none: readonly never[] = [{}].slice(1) as never[];
