/**
 * Copies what the console uses of its libraries to the folder `vendor`, or to another one, as ES modules. With them,
 * the build needs no Node. Two runs give the same bytes.
 */
import { build } from "esbuild";
import { cp, mkdir, readFile, readdir, rm, writeFile } from "node:fs/promises";

const SOURCES = "src/main/typescript";
const TARGET = process.argv[2] ?? "vendor";
const FONTS = ["inter", "jetbrains-mono"];
const IMPORT = /^import (?:\{([^}]+)\}|\w+) from "([^."][^"]*)"/gm;

/** The names that the sources import, by library. The compiler adds those of the JSX runtime. */
async function usedNames() {
    const used = new Map([["react/jsx-runtime", new Set(["Fragment", "jsx", "jsxs"])]]);
    const files = (await readdir(SOURCES, { recursive: true })).filter((name) => /\.tsx?$/.test(name));
    for (const file of files) {
        for (const [, names = "default", library] of (await readFile(`${SOURCES}/${file}`, "utf8")).matchAll(IMPORT)) {
            const known = used.get(library) ?? new Set();
            names
                .split(",")
                .map((name) => name.trim().split(" as ")[0])
                .filter((name) => name && !name.startsWith("type "))
                .forEach((name) => known.add(name));
            used.set(library, known);
        }
    }
    return used;
}

/** Reads each library from an entry that exports only the used names. */
const entries = (used) => ({
    name: "entries",
    setup(build) {
        build.onResolve({ filter: /^entry:/ }, ({ path }) => ({
            path: path.slice("entry:".length),
            namespace: "entry",
        }));
        build.onLoad({ filter: /.*/, namespace: "entry" }, ({ path }) => ({
            contents: `export { ${[...used.get(path)].sort().join(", ")} } from "${path}";`,
            resolveDir: import.meta.dirname,
        }));
    },
});

const used = await usedNames();
await rm(TARGET, { recursive: true, force: true });
await mkdir(`${TARGET}/fonts`, { recursive: true });
const { metafile } = await build({
    entryPoints: [...used.keys()].sort().map((library) => ({ in: `entry:${library}`, out: library })),
    plugins: [entries(used)],
    bundle: true,
    splitting: true,
    format: "esm",
    target: "es2023",
    minifySyntax: true,
    define: { "process.env.NODE_ENV": '"production"' },
    chunkNames: "shared/[hash]",
    outdir: TARGET,
    metafile: true,
});

/** The packages in the copies, each with its licence. */
async function licences() {
    const files = [
        ...Object.keys(metafile.inputs),
        ...FONTS.map((font) => `node_modules/@fontsource-variable/${font}/`),
    ];
    const folders = new Set(
        files.flatMap((file) => /^(?:entry:)?(node_modules\/(?:@[^/]+\/)?[^/]+)\//.exec(file)?.[1] ?? []),
    );
    const texts = [];
    for (const folder of [...folders].sort()) {
        const { name, version, license } = JSON.parse(await readFile(`${folder}/package.json`, "utf8"));
        const file = (await readdir(folder)).find((each) => /^licen[cs]e/i.test(each));
        const text = file ? await readFile(`${folder}/${file}`, "utf8") : "The package has no file with its licence.";
        texts.push(`${name} ${version} (${license})\n\n${text.replaceAll("\r", "").trim()}\n`);
    }
    return texts.join(`\n${"-".repeat(100)}\n\n`);
}

await writeFile(`${TARGET}/LICENCES.txt`, await licences());
for (const font of FONTS) {
    for (const range of ["latin", "latin-ext"]) {
        const file = `${font}-${range}-wght-normal.woff2`;
        await cp(`node_modules/@fontsource-variable/${font}/files/${file}`, `${TARGET}/fonts/${file}`);
    }
}
