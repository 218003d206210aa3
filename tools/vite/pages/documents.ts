/** Turns the list of pages into the site's HTML files and its sitemap. */
import { createHash } from "node:crypto";
import { locate, pathOf } from "../../../src/ui/components/site-pages.ts";
import { cards, each, escapeHtml, SITE_HEADER } from "./html.ts";
import type { Page } from "./page.ts";
import { PREVIEW_SIZE } from "./preview-image.ts";

/** What all the documents share. */
export interface Site {
  /** The site's public URL, ending in a slash. */
  readonly url: string;
  readonly pages: readonly Page[];
  /** The built `index.html`, whose URLs start with `./`. */
  readonly shell: string;
  /** The CSS and the scripts that are inlined, and the SVG shapes that pictures use. */
  readonly styles: string;
  /** The extra styles for a page that has a hero or cards. */
  readonly overviewStyles: string;
  readonly startScript: string;
  readonly notFoundScript: string;
  readonly shapes: string;
}

/** Shows how the app's start is going. The `data-start` attribute of the root element selects the message. */
const STATUS = `<div class="status" role="status" data-nosnippet><progress aria-label="Loading Netsplit"></progress><p data-when="loading">Loading…</p><p data-when="slow">Still loading. The network is slow.</p><p data-when="failed">Couldn’t load Netsplit. Retrying…</p><p data-when="sandboxed">A sandboxed iframe needs both <code>allow-scripts</code> and <code>allow-same-origin</code>.</p><button type="button" data-when="ready">Open the interactive version</button></div>`;

/** Returns the path of a page's preview image, relative to the site's root. */
export function previewPath({ address }: Page): string {
  return `previews/${pathOf(address).slice(0, -1) || "index"}.png`;
}

function stylesFor({ body }: Page, { styles, overviewStyles }: Site): string {
  return /class="(hero|starts|cards)"/.test(body) ? styles + overviewStyles : styles;
}

/** Removes the custom properties that neither the stylesheet nor the markup reads. The app brings its own copy. */
function withoutUnusedTokens(css: string, markup: string): string {
  const used = new Set((css + markup).match(/(?<=var\()--[\w-]+/g));
  return css.replaceAll(/(?<=[{;])(--[\w-]+):[^;]*;/g, (token, name: string) =>
    used.has(name) ? token : "",
  );
}

/** Returns a page's HTML. */
export function pageDocument(page: Page, site: Site): string {
  const path = pathOf(page.address);
  const title = `${page.title} – Netsplit`;
  const properties = {
    "og:type": "website",
    "og:site_name": "Netsplit",
    "og:title": page.title,
    "og:description": page.description,
    "og:url": site.url + path,
    "og:image": site.url + previewPath(page),
    "og:image:width": String(PREVIEW_SIZE.width),
    "og:image:height": String(PREVIEW_SIZE.height),
    "og:image:alt": `${page.title} (Netsplit)`,
  };
  const addresses = site.pages.map(({ address }) => address);
  const head = `<title>${escapeHtml(title)}</title>
<meta name="description" content="${escapeHtml(page.description)}">
<link rel="canonical" href="${escapeHtml(site.url + path)}" data-site="${escapeHtml(site.url)}" data-address="#/${page.address}">
${each(Object.entries(properties), ([name, value]) => `<meta property="${name}" content="${escapeHtml(value)}">\n`)}<meta name="twitter:card" content="summary_large_image">
<link rel="home" href="./">
<meta name="netsplit-pages" content="${addresses.join(" ").trim()}">
<style id="static-styles">${withoutUnusedTokens(stylesFor(page, site), site.shapes + page.body)}</style>
<script data-address="${page.address}" data-path="${path}">${site.startScript}</script>`;
  const body = `<body><div id="static-page">
<noscript><p>Turn on JavaScript to run the simulations. You can read this page without it.</p></noscript>
${page.body.includes("#shape-") ? site.shapes : ""}${resolveLinks(page.body, addresses, "./")}
${STATUS}</div>`;
  const html = fill(site.shell, [
    [/<title>.*<\/title>/, () => head],
    // A print stylesheet doesn't block rendering. The start script applies it to the screen once it has loaded.
    [
      /<link rel="stylesheet"([^>]*)>/g,
      (_, rest) =>
        `<link rel="preload" as="style"${rest}><link rel="stylesheet" media="print"${rest}>`,
    ],
    [/<body>/, () => body],
    allowScript(site.startScript),
  ]);
  return html.replaceAll('="./', `="${"../".repeat(path.split("/").length - 1) || "./"}`);
}

/** Returns `404.html`. A server sends it for any path, so it can't have relative URLs or load other files. */
export function notFoundDocument(site: Site): string {
  const addresses = site.pages.map(({ address }) => address);
  const body = `${SITE_HEADER}<main><h1>Page not found</h1>
<p>There’s no page at this address. It may have moved, or the link may have a typo.</p>
<section id="suggestion" hidden><h2>Did you mean this page?</h2><ul class="cards"></ul></section>
<section id="pages"><h2>All pages</h2>${cards(site.pages.slice(1))}</section></main>`;
  const policy = /<meta http-equiv="Content-Security-Policy"[^>]*>/.exec(site.shell)?.[0];
  return `<!doctype html>
<html lang="en"><head>${fill(policy ?? "", [allowScript(site.notFoundScript)])}<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="robots" content="noindex">
<title>Page not found – Netsplit</title>
<link rel="icon" href="data:,">
<style>${site.styles}${site.overviewStyles}</style></head>
<body><div id="static-page">${resolveLinks(body, addresses, escapeHtml(site.url))}</div>
<script data-site="${escapeHtml(site.url)}">${site.notFoundScript}</script></body></html>
`;
}

/** Returns `sitemap.xml` (sitemaps.org, version 0.9). */
export function sitemap({ url, pages }: Site): string {
  return `<?xml version="1.0" encoding="UTF-8"?>
<urlset xmlns="http://www.sitemaps.org/schemas/sitemap/0.9">
${each(pages, ({ address }) => `<url><loc>${escapeHtml(url + pathOf(address))}</loc></url>\n`)}</urlset>
`;
}

/** Points each link to a route at that route's page. */
function resolveLinks(html: string, addresses: readonly string[], root: string): string {
  return html.replaceAll(/href="(#\/[^"]*)"/g, (_, address: string) => {
    const { path, hash } = locate(address, addresses);
    return `href="${root}${path}${hash}"`;
  });
}

type Edit = readonly [RegExp, (match: string, group: string) => string];

/** Adds an inline script's hash to the content security policy. */
function allowScript(script: string): Edit {
  const hash = createHash("sha256").update(script).digest("base64");
  return [/script-src /, (directive) => `${directive}'sha256-${hash}' `];
}

/** Applies each edit. @throws Error if one finds nothing to replace, which means that the shell has changed. */
function fill(shell: string, edits: readonly Edit[]): string {
  return edits.reduce((html, [pattern, replace]) => {
    if (html.search(pattern) < 0)
      throw new Error(`The built index.html has no match for ${pattern}.`);
    return html.replace(pattern, replace);
  }, shell);
}
