import { deflateRawSync } from "node:zlib";

/** Returns the hash of a link that carries a custom lesson's file. */
export const linkTo = (file: string): string =>
  `#/custom:${deflateRawSync(file).toString("base64url")}`;
