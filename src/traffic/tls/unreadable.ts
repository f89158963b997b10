/** Says why the rest of a connection can't be decrypted. Its message never has a key. */
export class Unreadable extends Error {}
