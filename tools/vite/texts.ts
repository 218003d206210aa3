/**
 * How a lesson's `.mdx` becomes a component: GitHub's tables, front matter as an export, formulas
 * as MathML, ids on headings, and links to moments with spaces in them.
 */
import mdx from "@mdx-js/rollup";
import rehypeSlug from "rehype-slug";
import remarkFrontmatter from "remark-frontmatter";
import remarkGfm from "remark-gfm";
import remarkMath from "remark-math";
import remarkMdxFrontmatter from "remark-mdx-frontmatter";
import type { Plugin } from "vite";
import { lessons } from "./lessons.ts";
import { momentLinks } from "./moment-links.ts";
import { rehypeMaths } from "./maths.ts";
import { recordingInfos } from "./recordings.ts";

import { termUses } from "./terms.ts";

export function texts(): Plugin[] {
  return [
    termUses(),
    lessons(),
    recordingInfos(),
    momentLinks(),
    {
      ...(mdx({
        // Markdown of the other kind is a lesson in scenes.
        format: "mdx",
        remarkPlugins: [remarkGfm, remarkFrontmatter, remarkMdxFrontmatter, remarkMath],
        rehypePlugins: [rehypeMaths, rehypeSlug],
      }) as Plugin),
      enforce: "pre",
    },
  ];
}
