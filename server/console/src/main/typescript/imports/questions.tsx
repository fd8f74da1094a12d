/** The questions of the server about files that differ from earlier releases, and the answers so far. */
import { CircleHelp } from "lucide-react";
import type { ImportAnswer, ImportQuestion } from "hedgerow-client/api";
import { Button } from "../base/parts";
import type { Choices } from "./run";

export function Questions({
    questions,
    choices,
    onChange,
}: {
    questions: ImportQuestion[];
    choices: Choices;
    onChange: (choices: Choices) => void;
}) {
    const given = Object.entries(choices.answers ?? {});
    const give = ({ answers, dataset }: ImportAnswer) =>
        onChange({ ...choices, ...(dataset && { dataset }), answers: { ...choices.answers, ...answers } });
    const undo = (subject: string) =>
        onChange({ ...choices, answers: Object.fromEntries(given.filter(([each]) => each !== subject)) });
    return (
        questions.length + given.length > 0 && (
            <section className="list import-problems import-questions" aria-label="Questions">
                {questions.map(({ subject, text, answers }) => (
                    <div key={subject} role="group" aria-label={subject}>
                        <CircleHelp className="changed" />
                        <p>
                            <b>{text}</b>
                            {answers.map((answer) => (
                                <Button small key={answer.option} onClick={() => give(answer)}>
                                    {answer.text}
                                </Button>
                            ))}
                        </p>
                    </div>
                ))}
                {given.map(([subject, answer]) => (
                    <div key={`answered ${subject}`}>
                        <p>
                            <b>{subject}</b>: {answer.replace(/^renamed:/, "renamed to ")}
                        </p>
                        <Button small onClick={() => undo(subject)}>
                            Undo
                        </Button>
                    </div>
                ))}
            </section>
        )
    );
}
