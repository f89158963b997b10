/** What a page says if one of its modules is missing. */
export const NOT_LOADED = "A part of this page didn't load. Check your connection, then reload the page.";
