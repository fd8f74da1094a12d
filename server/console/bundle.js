/** Bundles the console, and lists the licences of the packages in it, below the directory of classes. Maven runs it. */
import { build } from "esbuild";
import { mkdir, readFile, readdir, writeFile } from "node:fs/promises";

const CLASSES = "target/classes";
const ENTRIES = ["main.tsx", "theme.ts", "drawing/layout.ts", "base/events.ts"];

const { metafile } = await build({
    entryPoints: ENTRIES.map((file) => `src/main/typescript/${file}`),
    bundle: true,
    splitting: true,
    minify: true,
    format: "esm",
    target: "es2023",
    charset: "utf8",
    legalComments: "none",
    loader: { ".woff2": "file" },
    entryNames: "[name]",
    assetNames: "[name]",
    chunkNames: "[name]-[hash]",
    outdir: `${CLASSES}/dev/hedgerow/console/files`,
    metafile: true,
});

async function licence(folder) {
    const { name, version, license } = JSON.parse(await readFile(`${folder}/package.json`, "utf8"));
    const file = (await readdir(folder)).find((each) => /^licen[cs]e/i.test(each));
    const text = file ? await readFile(`${folder}/${file}`, "utf8") : "The package has no file with its licence.";
    return `${name} ${version} (${license})\n\n${text.replaceAll("\r", "").trim()}\n`;
}

const folders = Object.keys(metafile.inputs).flatMap(
    (file) => /^.*node_modules\/(@[^/]+\/)?[^/]+/.exec(file)?.[0] ?? [],
);
const licences = await Promise.all([...new Set(folders)].sort().map(licence));
await mkdir(`${CLASSES}/META-INF`, { recursive: true });
await writeFile(`${CLASSES}/META-INF/LICENCES.txt`, licences.join(`\n${"-".repeat(100)}\n\n`));
