package io.hamstring.dns.detector;

/** A model that decides between benign and malicious. Thread-safe. */
public interface BinaryClassifier {

  /** The probability that these features are malicious, from 0 to 1. */
  double probability(double[] features);

  /** The SHA-256 of the model, in lower-case hexadecimal. */
  String checksum();
}
