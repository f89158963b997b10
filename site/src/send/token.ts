/** The link of `kwire serve --to` stores it. */
const TOKEN = "broker-token";

/** Returns the header that permits requests to the broker; undefined if this browser hasn't opened the link. */
export function authorization(): { Authorization: string } | undefined {
  try {
    const token = localStorage.getItem(TOKEN);
    return token ? { Authorization: `Bearer ${token}` } : undefined;
  } catch {
    return undefined;
  }
}

/** Forgets a token that the server doesn't accept. */
export function forgetToken(): void {
  localStorage.removeItem(TOKEN);
}
