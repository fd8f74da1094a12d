/** A worker that computes the positions of nodes, so that the page stays responsive. */
import { UndirectedGraph } from "graphology";
import forceAtlas2 from "graphology-layout-forceatlas2";

export interface LayoutRequest {
    /** x and y of each node. */
    positions: Float64Array;
    /** The numbers of the two nodes of each relationship. */
    edges: Uint32Array;
}

const NODES_SMALL = 200;
const WORK = 300_000;
const ROUNDS_MIN = 40;
const ROUNDS_MAX = 800;

self.onmessage = ({ data }: MessageEvent<LayoutRequest>) => {
    const { positions, edges } = data;
    const graph = new UndirectedGraph();
    for (let node = 0; node < positions.length / 2; node++) {
        graph.addNode(node, { x: positions[2 * node], y: positions[2 * node + 1] });
    }
    for (let edge = 0; edge < edges.length; edge += 2) {
        if (edges[edge] !== edges[edge + 1]) {
            graph.mergeEdge(edges[edge], edges[edge + 1]);
        }
    }
    const settings = {
        ...forceAtlas2.inferSettings(graph),
        barnesHutOptimize: graph.order > NODES_SMALL,
        gravity: 1.5,
        scalingRatio: 8,
        linLogMode: false,
    };
    const iterations = Math.max(ROUNDS_MIN, Math.min(ROUNDS_MAX, Math.round(WORK / graph.order)));
    forceAtlas2.assign(graph, { iterations, settings });
    graph.forEachNode((node, { x, y }) => {
        positions[2 * Number(node)] = x;
        positions[2 * Number(node) + 1] = y;
    });
    self.postMessage(positions, { transfer: [positions.buffer] });
};
