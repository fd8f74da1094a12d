CREATE (:Note {id: 1, t: 'red kites', v: [1.0, 0.0], g: 1})-[:CITES {t: 'same kite'}]->(:Note:Old {id: 2, t: 'a kite and a wren sing', v: [0.6, 0.8], g: 2}), (:Note {id: 3, t: 'terns', v: [-1.0, 0.0], g: 2})
CREATE VECTOR INDEX near FOR (n:Note) ON n.v WITH [n.g] OPTIONS {indexConfig: {`vector.dimensions`: 2, `vector.quantization.enabled`: false}}
