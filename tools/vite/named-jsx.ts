/** Compiles the JSX in `src/ui` against the runtime that shows display names, `src/ui/components/named-jsx.ts`. */
import type { Plugin } from "vite";

export function namedJsx(): Plugin {
  return {
    name: "named-jsx",
    enforce: "pre",
    resolveId: {
      filter: { id: /^react\/jsx-(?:dev-)?runtime$/ },
      handler(_, importer) {
        const ui = /^(.*\/src\/ui)\/.*\.tsx$/.exec(importer ?? "")?.[1];
        return ui === undefined ? null : `${ui}/components/named-jsx.ts`;
      },
    },
  };
}
