/** What the checks of ACLs share. @module */

/** In a filter, this matches every resource type, pattern type, operation or permission. */
export const ANY = 1;
/** How an ACL's name is matched. */
export const PATTERN = { match: 2, literal: 3, prefixed: 4 } as const;
/** What an ACL is about. */
export const OPERATION = { all: 2, read: 3, write: 4, create: 5, describe: 8 } as const;
/** Whether an ACL grants its operation. */
export const PERMISSION = { deny: 2, allow: 3 } as const;
