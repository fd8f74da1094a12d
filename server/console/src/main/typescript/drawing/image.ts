/** The picture of a drawing for a file, below its legend. */
import { colour } from "../base/theme";

const MARGIN = 12;

/** Paints the texts and colour marks of the legend where the page has them. */
function paint(pen: CanvasRenderingContext2D, legend: HTMLElement): void {
    const origin = legend.getBoundingClientRect();
    pen.translate(MARGIN - origin.x, MARGIN - origin.y);
    pen.textBaseline = "middle";
    for (const walker = document.createTreeWalker(legend, NodeFilter.SHOW_TEXT); walker.nextNode();) {
        const range = document.createRange();
        range.selectNode(walker.currentNode);
        const { x, y, height } = range.getBoundingClientRect();
        const parent = walker.currentNode.parentElement!;
        const style = getComputedStyle(parent);
        pen.font = `${style.fontWeight} ${style.fontSize} ${style.fontFamily}`;
        pen.fillStyle = style.color;
        pen.fillText(walker.currentNode.textContent!, x, y + height / 2, parent.getBoundingClientRect().width);
    }
    for (const mark of legend.querySelectorAll(".type")) {
        const { x, y, height } = mark.getBoundingClientRect();
        const style = getComputedStyle(mark, "::before");
        const size = [style.width, style.height].map(parseFloat) as [number, number];
        pen.fillStyle = style.backgroundColor;
        pen.beginPath();
        pen.roundRect(x, y + (height - size[1]) / 2, ...size, size[1] / 2);
        pen.fill();
    }
}

/** @param scale the pixels of the drawing for one of the page */
export async function withLegend(drawing: Blob, scale: number, legend: HTMLElement): Promise<Blob> {
    const picture = await createImageBitmap(drawing);
    const top = (legend.scrollHeight + 2 * MARGIN) * scale;
    const canvas = document.createElement("canvas");
    canvas.width = Math.max(picture.width, (legend.scrollWidth + 2 * MARGIN) * scale);
    canvas.height = top + picture.height;
    const pen = canvas.getContext("2d")!;
    pen.fillStyle = colour("ground");
    pen.fillRect(0, 0, canvas.width, canvas.height);
    pen.drawImage(picture, 0, top);
    pen.scale(scale, scale);
    paint(pen, legend);
    return new Promise((resolve) => canvas.toBlob((file) => resolve(file!)));
}
