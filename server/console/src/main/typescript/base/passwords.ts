/** Queries that can contain a password. Neither the browser's storage nor an address gets them. */

/** Where a password can follow: a command for a user, also a wrong one; its clause, also in a comment; a URL's user. */
const SECRET =
    /(?:^|;|\*\/)\s*(?:CREATE(?:\s+OR\s+REPLACE)?|ALTER(?:\s+CURRENT)?)\s+USER\b|\b(?:SET|PLAINTEXT|ENCRYPTED)\s+PASSWORD(?=(?:\s+FROM)?\s*['"$])|:\/\/(?=[^/:@\s]*:[^/\s]*@)/im;

export const hasPassword = (cypher: string): boolean => SECRET.test(cypher);

/** The text up to where a password can follow. */
export function withoutPassword(cypher: string): string {
    const found = SECRET.exec(cypher);
    return found ? `${cypher.slice(0, found.index + found[0].length)} …` : cypher;
}
