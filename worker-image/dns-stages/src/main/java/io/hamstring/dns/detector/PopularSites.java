package io.hamstring.dns.detector;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.BloomFilter;
import com.google.common.hash.Funnels;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Set;

/** The registered domains of popular sites and large companies, as a Bloom filter. */
public final class PopularSites {

  public static final String RESOURCE = "popular-sites.bin";

  /**
   * The Bloom filter's false positive rate. It is low because a domain that is mistaken for popular
   * can hide a slow tunnel.
   */
  private static final double SHARE_OF_MISTAKES = 1e-6;

  private final BloomFilter<CharSequence> domains;

  private PopularSites(BloomFilter<CharSequence> domains) {
    this.domains = domains;
  }

  static PopularSites load() {
    var bytes = new ByteArrayInputStream(ModelResource.read(PopularSites.class, RESOURCE));
    try {
      return new PopularSites(BloomFilter.readFrom(bytes, Funnels.stringFunnel(UTF_8)));
    } catch (IOException e) {
      throw new UncheckedIOException(RESOURCE + " is damaged", e);
    }
  }

  /**
   * Builds a Bloom filter of these domains, and serializes it in the format of the bundled resource
   * file.
   */
  public static byte[] encode(Set<String> domains) throws IOException {
    var filter = BloomFilter.create(Funnels.stringFunnel(UTF_8), domains.size(), SHARE_OF_MISTAKES);
    domains.forEach(filter::put);
    var bytes = new ByteArrayOutputStream();
    filter.writeTo(bytes);
    return bytes.toByteArray();
  }

  boolean contains(String domain) {
    return domains.mightContain(domain);
  }
}
