/** Loads the example of the distribution, with the same requests as `hedgerow demo`. */
import { write } from "../base/write";

export const EXAMPLE = "flights";

const file = async (name: string): Promise<Blob> => {
    const response = await fetch(new URL(`./${name}`, import.meta.url));
    if (!response.ok) {
        throw new Error(`The server has no file ${name}. Load the console again.`);
    }
    return response.blob();
};

/**
 * @param onStep gets the name of each step
 */
export async function loadExample(onStep: (step: string) => void): Promise<void> {
    onStep("Reading files …");
    const [schema, airports, flights] = await Promise.all(
        ["flights.pg", "airports.csv", "flights-airport.csv"].map(file),
    );
    onStep("Creating the graph …");
    await write("POST", "/v1/graphs", { name: EXAMPLE, schema: await schema!.text(), file: "flights.pg" });
    onStep("Loading 8,742 rows …");
    const form = new FormData();
    form.append("nulls", "NA");
    form.append("node", "Airport=airports.csv");
    form.append("edge", "Route=flights-airport.csv:from=origin,to=destination,flights=count");
    form.append("message", "Airports and flights of 2008");
    form.append("file", airports!, "airports.csv");
    form.append("file", flights!, "flights-airport.csv");
    await write("POST", `/v1/graphs/${EXAMPLE}/load`, form);
}
