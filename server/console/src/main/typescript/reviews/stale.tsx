/** The changes whose nodes the target has changed since they were written. */
import type { StaleChanges } from "hedgerow-client/api";
import { Quote } from "./timeline";

export const StaleSection = ({ of: { summary, changes }, into }: { of: StaleChanges; into: string }) => (
    <section id="stale">
        <h2>Stale changes</h2>
        <p className="changed">{summary}.</p>
        {changes.length > 0 && (
            <div className="changes">
                {changes.map(({ id, change, onTarget }) => (
                    <div key={id} className="stale-change">
                        <div>
                            <span className="muted">This review</span>
                            <Quote of={change} />
                        </div>
                        <div>
                            <span className="muted">Since then on {into}</span>
                            {onTarget.map((quote, index) => (
                                <Quote key={index} of={quote} />
                            ))}
                        </div>
                    </div>
                ))}
            </div>
        )}
    </section>
);
