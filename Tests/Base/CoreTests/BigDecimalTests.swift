import EngineAPI
import TestKit
import Testing

@Suite struct BigDecimalTests {
  private func number(_ random: inout SeededRandom) -> BigDecimal {
    let count = 1 + random.below([3, 20, 60, 400][random.below(4)])
    let digits = (0..<count).map { _ in UInt8([0, 9, random.below(10)][random.below(3)]) }
    let scale = random.below(24) - 4
    return BigDecimal(isNegative: random.chance(1, in: 2), decimals: digits, scale: scale)
  }

  private func isNormal(_ number: BigDecimal) -> Bool {
    number.digits.allSatisfy { 0...9_999 ~= $0 } && number.digits.first != 0
      && number.digits.last != 0 && (!number.isZero || number.weight == 0 && !number.isNegative)
      && number.exactScale <= max(number.displayScale, number.isZero ? 0 : number.exactScale)
  }

  @Test func `integer arithmetic matches native integers`() {
    forAll(seeds: 3_000) { random in
      let a = Int64(bitPattern: random.next()) >> Int64(random.below(64))
      let b = Int64(bitPattern: random.next()) >> Int64(random.below(64))
      let (x, y) = (BigDecimal(a), BigDecimal(b))
      let text = { (number: BigDecimal) in String(decoding: number.text, as: UTF8.self) }
      var pairs = [
        (text(x + y), "\(Int128(a) + Int128(b))"), (text(x * y), "\(Int128(a) * Int128(b))"),
        ("\(BigDecimal.compare(x, y))", "\((a > b ? 1 : 0) - (a < b ? 1 : 0))"),
        ("\(x.twosComplement)", "\(shortest(BigEndian.bytes(a)))"),
      ]
      if b != 0 {
        let quotient = BigDecimal.divide(x, y, scale: 0, .towardsZero)
        pairs.append((text(quotient), "\(Int128(a) / Int128(b))"))
        pairs.append((text(BigDecimal.remainder(x, y)), "\(Int128(a) % Int128(b))"))
      }
      return pairs.first { $0 != $1 }.map { "\(a) \(b): \($0) \($1)" }
    }
  }

  private func shortest(_ bytes: [UInt8]) -> [UInt8] {
    var bytes = bytes
    let filler: UInt8 = bytes[0] & 0x80 == 0 ? 0 : 0xFF
    while bytes.count > 1, bytes[0] == filler, (bytes[1] ^ filler) & 0x80 == 0 {
      bytes.removeFirst()
    }
    return bytes
  }

  @Test func `addition and multiplication can be inverted exactly`() {
    forAll(seeds: 500) { random in
      let (a, b) = (number(&random), number(&random))
      let results = [a + b, a - b, a * b]
      guard results.allSatisfy(isNormal), BigDecimal.compare(a + b - b, a) == 0 else {
        return "\(a.text) ± \(b.text)"
      }
      if b.isZero { return nil }
      let quotient = BigDecimal.divide(a * b, b, scale: max(0, a.displayScale))
      let rest = BigDecimal.remainder(a, b)
      let whole = BigDecimal.divide(a, b, scale: 0, .towardsZero)
      guard isNormal(quotient), BigDecimal.compare(quotient, a) == 0,
        BigDecimal.compare(whole * b + rest, a) == 0,
        BigDecimal.compare(rest.magnitude, b.magnitude) < 0
      else { return "\(a.text) / \(b.text)" }
      return nil
    }
  }

  @Test func `text and byte encodings round-trip`() {
    forAll(seeds: 1_000) { random in
      let value = number(&random)
      let whole = value.truncated(toScale: 0)
      let short = BigDecimal(value.text)
      return short.map { BigDecimal.compare($0, value) == 0 } == true
        && BigDecimal(twosComplement: whole.twosComplement[...]) == whole
        && value.shifted(by: 7).shifted(by: -7) == value ? nil : "\(value.text)"
    }
    for text in ["", "-", "1e", "1x", "e1", "1e99999999999", " 1"] {
      checkEqual(BigDecimal(text.utf8), nil, text)
    }
  }

  @Test func `ties are rounded according to the rounding mode`() {
    let table: [(String, Int, String, String, String)] = [
      ("2.5", 0, "3", "2", "2"), ("-3.5", 0, "-4", "-4", "-3"),
      ("9999.9999", 3, "10000.000", "10000.000", "9999.999"),
      ("2.50001", 0, "3", "3", "2"), ("125", -1, "130", "120", "120"), ("0.5", 0, "1", "0", "0"),
    ]
    for (text, scale, up, even, down) in table {
      guard let value = BigDecimal(text.utf8) else { continue }
      for (rounding, due) in [(.halfUp, up), (.halfEven, even), (.towardsZero, down)]
        as [(BigDecimal.Rounding, String)]
      {
        let result = value.rounded(toScale: scale, rounding)
        checkEqual(String(decoding: result.text, as: UTF8.self), due, "\(text) \(rounding)")
        let quotient = BigDecimal.divide(
          value * BigDecimal(7), BigDecimal(7), scale: scale, rounding)
        checkEqual(quotient, result, "7 · \(text) / 7 \(rounding)")
      }
    }
  }
}
