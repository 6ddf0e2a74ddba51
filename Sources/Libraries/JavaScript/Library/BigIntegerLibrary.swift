import EngineAPI

extension BigInteger {
  /// The text of a `BigInt`: decimal with an optional sign, or after `0x`, `0o` or `0b`.
  struct Numeral {
    var radix = 10
    var isNegative = false
    var digits: [Int] = []

    init?(_ text: String) {
      var rest = text.lowercased()[...]
      if let prefixed = ["0x": 16, "0o": 8, "0b": 2][rest.prefix(2)] {
        (radix, rest) = (prefixed, rest.dropFirst(2))
      } else if rest.first == "-" || rest.first == "+" {
        isNegative = rest.removeFirst() == "-"
      }
      if rest.isEmpty, !text.isEmpty { return nil }
      for letter in rest.utf8 {
        guard let digit = Hexadecimal.value(of: letter), digit < radix else { return nil }
        digits.append(Int(digit))
      }
    }
  }
}

/// Implements `BigInt`. Its values are stored in decimal, so bit operations convert them.
extension Realm {
  private static let wordBase = 1 << 32
  private static let bitCountMax = 1 << 20

  func addBigIntegerMethods(to prototype: ScriptObject) {
    addMethods(
      to: prototype,
      [
        "toString": { call throws(ScriptError) in
          let (realm, number) = (call.realm, try call.realm.bigInteger(of: call.this))
          let radix = call[0].isNullish ? 10 : try realm.integer(of: call[0])
          guard (2...36).contains(radix) else {
            throw realm.rangeError("toString() radix must be between 2 and 36")
          }
          if radix == 10 || number.isZero { return .string(BigInteger(number).text) }
          let digits = try realm.digits(of: number, base: Int(radix)).reversed()
          let text = digits.map { String($0, radix: Int(radix)) }.joined()
          return .string(number.isNegative ? "-" + text : text)
        },
        "toLocaleString": { call throws(ScriptError) in
          let text = try call.realm.text(of: call.this)
          let digits = String(text.drop { $0 == "-" })
          return .string(try LocaleNumber(call).text(ofDigits: digits, isNegative: digits != text))
        },
      ])
    addClass(
      "BigInt", 1, to: prototype,
      { call throws(ScriptError) in
        let value = try call.realm.primitive(of: call[0], prefers: .number)
        guard let number = value.number else {
          return .bigInteger(BigInteger(try call.realm.bigInteger(of: value)))
        }
        if let small = Int64(exactly: number) { return .bigInteger(BigInteger(BigDecimal(small))) }
        guard number.isFinite, number.rounded() == number,
          let whole = BigDecimal(Math.format(number, decimals: 0).utf8)
        else {
          throw call.realm.rangeError(
            "The number \(NumberText.text(of: number)) cannot be converted to a BigInt because"
              + " it is not an integer")
        }
        return .bigInteger(BigInteger(whole))
      },
      statics: [
        "asIntN": { call throws(ScriptError) in try call.realm.truncate(call, isSigned: true) },
        "asUintN": { call throws(ScriptError) in try call.realm.truncate(call, isSigned: false) },
      ])
  }

  /// Converts a value as ECMAScript's ToBigInt does, which refuses numbers.
  func bigInteger(of value: ScriptValue) throws(ScriptError) -> BigDecimal {
    switch try primitive(of: value, prefers: .number) {
    case .bigInteger(let number): return number.value
    case .boolean(let flag): return flag ? .one : .zero
    case .string(let text):
      try charge(bytes: 8 * text.utf8.count)
      guard let numeral = BigInteger.Numeral(NumberText.trimmed(text)) else {
        throw syntaxError("Cannot convert \(text) to a BigInt")
      }
      return try integer(from: numeral)
    default: throw typeError("Cannot convert \(shortText(of: value)) to a BigInt")
    }
  }

  func integer(from numeral: BigInteger.Numeral) throws(ScriptError) -> BigDecimal {
    let (radix, digits) = (numeral.radix, numeral.digits)
    let countMax =
      radix == 10 ? Self.bigIntegerDigitCountMax : Self.bitCountMax / radix.trailingZeroBitCount
    guard digits.count <= countMax else { throw rangeError("Maximum BigInt size exceeded") }
    guard radix == 10 else { return try integer(digits: digits, base: radix) }
    let magnitude = BigDecimal(digits.map { UInt8(0x30 + $0) }) ?? .zero
    return numeral.isNegative ? magnitude.negated : magnitude
  }

  // MARK: - Bases

  /// Horner's method. The input has its most significant digit first, and the result has it last.
  @inline(__always)
  private func convert(_ digits: [Int], from source: Int, to target: Int) throws(ScriptError)
    -> [Int]
  {
    var result: [Int] = []
    result.reserveCapacity(8)
    for digit in digits {
      try countScan(bytes: 8 * result.count)
      var carry = digit
      for index in result.indices {
        let sum = result[index] * source + carry
        (carry, result[index]) = (sum / target, sum % target)
      }
      while carry > 0 {
        result.append(carry % target)
        carry /= target
      }
    }
    return result
  }

  /// The digits of a number's magnitude, least significant first.
  @inline(__always)
  private func digits(of number: BigDecimal, base: Int) throws(ScriptError) -> [Int] {
    let stored = number.digits
    let all = (0...max(0, number.weight)).map { $0 < stored.count ? Int(stored[$0]) : 0 }
    return try convert(all, from: 10_000, to: base)
  }

  private func integer(digits: [Int], base: Int) throws(ScriptError) -> BigDecimal {
    let stored = try convert(digits, from: base, to: 10_000).reversed().map { Int32($0) }
    if stored.isEmpty { return .zero }
    var result = BigDecimal(
      isNegative: false, weight: stored.count - 1, displayScale: 0, digits: stored)
    result.strip()
    return result
  }

  // MARK: - Bits

  /// An integer in two's complement, as 32-bit words with the least significant first.
  private struct Bits {
    var words: [Int]
    /// The value of all higher words: 0, or -1 for a negative number.
    var sign: Int

    subscript(index: Int) -> Int {
      index < 0 ? 0 : (index < words.count ? words[index] : sign) & 0xFFFF_FFFF
    }
  }

  private func bits(of number: BigDecimal) throws(ScriptError) -> Bits {
    let words = try digits(of: number.isNegative ? number + .one : number, base: Self.wordBase)
    return number.isNegative
      ? Bits(words: words.map { ~$0 }, sign: -1) : Bits(words: words, sign: 0)
  }

  private func integer(words: [Int], sign: Int) throws(ScriptError) -> BigDecimal {
    let digits = words.reversed().map { ($0 ^ sign) & 0xFFFF_FFFF }
    let magnitude = try integer(digits: digits, base: Self.wordBase)
    return sign == 0 ? magnitude : magnitude.negated - .one
  }

  func lowBits(of number: BigDecimal) throws(ScriptError) -> UInt64 {
    let bits = try bits(of: number)
    return UInt64(bits[1]) << 32 | UInt64(bits[0])
  }

  func combineBits(_ x: BigDecimal, _ y: BigDecimal, _ combine: (Int, Int) -> Int)
    throws(ScriptError) -> BigDecimal
  {
    if let a = x.int64, let b = y.int64 { return BigDecimal(Int64(combine(Int(a), Int(b)))) }
    let (a, b) = (try bits(of: x), try bits(of: y))
    let words = (0..<max(a.words.count, b.words.count)).map { combine(a[$0], b[$0]) }
    return try integer(words: words, sign: combine(a.sign, b.sign))
  }

  /// A negative distance shifts to the right, and rounds down.
  func shifted(_ number: BigDecimal, left distance: BigDecimal) throws(ScriptError) -> BigDecimal {
    if number.isZero { return number }
    let bits = try bits(of: number)
    let count = Int(distance.int64 ?? (distance.isNegative ? .min : .max))
    let (whole, part) = (count >> 5, count & 31)
    let wordCount = max(0, bits.words.count + whole + 1)
    guard wordCount <= Self.bitCountMax / 32 + 1 else {
      throw rangeError("Maximum BigInt size exceeded")
    }
    let words = (0..<wordCount).map { (index: Int) -> Int in
      let (high, low) = (bits[index - whole], bits[index - whole - 1])
      return (high << part) | (low >> (32 - part))
    }
    return try integer(words: words, sign: bits.sign)
  }

  private func truncate(_ call: Invocation, isSigned: Bool) throws(ScriptError) -> ScriptValue {
    let count = try length(of: call[0], upTo: Self.bitCountMax) { "Invalid number of bits: \($0)" }
    let bits = try bits(of: try bigInteger(of: call[1]))
    let last = count - 1
    let highestBit: Int = (bits[last >> 5] >> (last & 31)) & 1
    let sign = isSigned ? -highestBit : 0
    let mask: Int = -1 << (count & 31)
    var words = (0..<count >> 5).map { bits[$0] }
    words.append((bits[count >> 5] & ~mask) | (sign & mask))
    return .bigInteger(BigInteger(try integer(words: words, sign: sign)))
  }
}
