// The module loader inside QuickJS. The files in this folder run there too. They guard nothing, because a program can
// replace any of them, so the host checks everything that comes out.
(() => {
  const RUNTIME = "<runtime>/";
  const ENDINGS = [
    "",
    ".js",
    ".ts",
    ".mjs",
    ".cjs",
    ".mts",
    ".cts",
    ".json",
    "/index.js",
    "/index.ts",
  ];
  const files = new Map();
  let main;
  let builtIns = {};

  function load(file) {
    if (file.module) return file.module.exports;
    const { path } = file;
    const module = (file.module = { exports: {}, id: path, filename: `/${path}` });
    const require = (name) => resolve(String(name), path);
    require.main = main?.module;
    const dirname = `/${path.split("/").slice(0, -1).join("/")}`;
    const meta = {
      main: file === main,
      url: `file:///${path}`,
      filename: module.filename,
      dirname,
    };
    file.run(module.exports, require, module, module.filename, dirname, meta);
    return module.exports;
  }

  function resolve(name, from) {
    if (!name.startsWith(".")) {
      const id = name.replace(/^node:/, "");
      if (Object.hasOwn(builtIns, id)) return builtIns[id]();
      throw new Error(
        `Cannot find module “${name}.” A program can import its own files and ${Object.keys(builtIns).join(", ")}`,
      );
    }
    const parts = from.split("/").slice(0, -1);
    for (const part of name.split("/")) {
      if (part === "..") parts.pop();
      else if (part !== "." && part !== "") parts.push(part);
    }
    const path = parts.join("/");
    // TypeScript imports `./node.ts` as `./node.js`.
    const candidates = [...ENDINGS.map((ending) => path + ending), path.replace(/js$/, "ts")];
    const found = candidates.map((each) => files.get(each.replace(/^\//, ""))).find(Boolean);
    if (!found) throw new Error(`Cannot find module “${name}.” The program has no such file`);
    return load(found);
  }

  return {
    define(path, run) {
      files.set(path, { path, run });
      if (!path.startsWith(RUNTIME)) main ??= files.get(path);
    },
    install(limits, random, stringify, spend) {
      files.set(`${RUNTIME}limits.js`, { module: { exports: JSON.parse(limits) } });
      const io = load(files.get(`${RUNTIME}io.js`));
      io.host = { random, stringify, spend };
      io.runMain = () => load(main);
      builtIns = load(files.get(`${RUNTIME}built-ins.js`));
      return load(files.get(`${RUNTIME}host.js`));
    },
  };
})();
