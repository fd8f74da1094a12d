/** Queries that can contain a password. Neither the browser's storage nor an address gets them. */

/** Where a command for a user begins, as in `CypherParser` of the server, or the credentials of a URL. */
const SECRET =
    /\b(?:(?:CREATE|REPLACE|ALTER|ALTER\s+CURRENT)\s+USER|(?:SET|PLAINTEXT|ENCRYPTED)\s+PASSWORD)\b(?!\s*[.=:+])|:\/\/(?=[^/:@\s]*:[^/\s]*@)/i;

export const hasPassword = (cypher: string): boolean => SECRET.test(cypher);

/** The text up to where a password can follow. */
export function withoutPassword(cypher: string): string {
    const found = SECRET.exec(cypher);
    return found ? `${cypher.slice(0, found.index + found[0].length)} …` : cypher;
}
