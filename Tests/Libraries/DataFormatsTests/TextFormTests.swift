import DataFormats
import Testing

@Suite struct TextFormTests {
  @Test func `numbers are formatted as in Java`() {
    let doubles: KeyValuePairs<Double, String> = [
      0: "0.0", -0.0: "-0.0", 1: "1.0", 0.001: "0.001", 0.00099: "9.9E-4", 1e-5: "1.0E-5",
      9_999_999: "9999999.0", 1e7: "1.0E7", -12_345_678.5: "-1.23456785E7", 1.5e300: "1.5E300",
      .nan: "NaN", -.infinity: "-Infinity",
    ]
    for (value, text) in doubles { #expect(JavaNumber.text(value) == text) }
    let floats: [Float] = [0.1, 0.001, 16_777_216, .greatestFiniteMagnitude]
    #expect(floats.map(JavaNumber.text) == ["0.1", "0.001", "1.6777216E7", "3.4028235E38"])
  }

  /// The count is the number of hyphen rules that accept the text, starting from the most lenient.
  @Test(arguments: [
    ("6BA7B810-9dad-11d1-80b4-00c04fd430c8", 3), ("6ba7b8109dad11d180b400c04fd430c8", 2),
    ("6ba7-b8109dad-11d1-80b4-00c04fd430c8", 2), ("6ba7b810--9dad11d1-80b4-00c04fd430c8", 1),
    ("6ba7b8109dad11d180b400c04fd430c8-", 1), ("6ba7b810-9dad-11d1-80b4-00c04fd430c", 0),
    ("6ba7b810-9dad-11d1-80b4-00c04fd430c8a", 0), ("gba7b810-9dad-11d1-80b4-00c04fd430c8", 0),
  ])
  func `each hyphen rule accepts only its UUID forms`(text: String, acceptedCount: Int) {
    for (index, rule) in [UUIDText.Hyphens.anywhere, .afterFourDigits, .standard].enumerated() {
      let expected = index < acceptedCount ? "6ba7b810-9dad-11d1-80b4-00c04fd430c8" : nil
      #expect(UUIDText.bytes(of: text, hyphens: rule).map(UUIDText.text) == expected)
    }
  }

  @Test(arguments: [
    ["10.0.0.1", "10.0.0.1", "10.0.0.1", "10.0.0.1"], ["::", "0:0:0:0:0:0:0:0", "::", "::"],
    ["::1", "0:0:0:0:0:0:0:1", "::1", "::1"],
    ["::FFFF:10.0.0.1", "0:0:0:0:0:ffff:a00:1", "::ffff:a00:1", "::ffff:10.0.0.1"],
    ["::a00:1", "0:0:0:0:0:0:a00:1", "::a00:1", "::10.0.0.1"],
    ["1:0:0:2::3:04", "1:0:0:2:0:0:3:4", "1::2:0:0:3:4", "1::2:0:0:3:4"],
    ["1:2:3:4:5:6:7::", "1:2:3:4:5:6:7:0", "1:2:3:4:5:6:7:0", "1:2:3:4:5:6:7:0"],
  ])
  func `IP addresses are formatted in three styles`(row: [String]) throws {
    let bytes = try #require(IPAddressText.bytes(of: row[0]))
    let styles: [IPAddressText.Style] = [.full, .compressed, .mixed]
    #expect(styles.map { IPAddressText.text(bytes, style: $0) } == Array(row[1...]))
  }

  @Test(arguments: [
    "", ":", ":::", "1.2.3", "1.2.3.256", "1.2.3.4.5", "+1.2.3.4", "1::2::3", ":1::2", "::+1",
    "12345::", "1.2.3.4::", "::1.2.3.4:5", "1:2:3:4:5:6:7", "1:2:3:4:5:6:7:8::",
  ])
  func `a malformed IP address is rejected`(text: String) {
    #expect(IPAddressText.bytes(of: text) == nil)
  }
}
