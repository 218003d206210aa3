/**
 * An `.mdx` file, which the build compiles into a component and its front matter.
 *
 * `components` overrides HTML elements (`a`, `h2`, `table`) and supplies the custom components that the text uses
 * (glossary terms, figures). A deep link reaches `a` as a percent-encoded `href="open:seed%201"`, so decode it with
 * `decodeURIComponent`.
 */
declare module "*.mdx" {
  import type { ComponentType, ElementType, ReactElement } from "react";

  export interface MdxProps {
    readonly components?: Readonly<Record<string, ElementType>>;
    readonly [prop: string]: unknown;
  }
  export const frontmatter: Readonly<Record<string, unknown>> | undefined;
  const Text: ((props: MdxProps) => ReactElement) & ComponentType<MdxProps>;
  export default Text;
}
