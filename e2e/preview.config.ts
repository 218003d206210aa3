/** Serves the build to the browser tests as GitHub Pages does, without loading the build's plugins. */
import { defineConfig } from "vite";

export default defineConfig({
  // A missing file is a 404.
  appType: "mpa",
  // The page downloads a file before it imports it. Without this header, the import would ask the server again.
  preview: { headers: { "Cache-Control": "max-age=600" } },
});
