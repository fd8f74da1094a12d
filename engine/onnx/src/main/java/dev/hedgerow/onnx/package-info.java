/**
 * An optional module that runs sentence encoders (Reimers and Gurevych, "Sentence-BERT", EMNLP
 * 2019) in this process, on ONNX Runtime. The files of a model are in a directory, or {@code
 * ModelHub} downloads them. Nothing is loaded before its first use.
 */
@NullMarked
package dev.hedgerow.onnx;

import org.jspecify.annotations.NullMarked;
