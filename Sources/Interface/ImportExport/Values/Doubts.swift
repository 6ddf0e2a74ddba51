import EngineAPI

/// Finds the columns whose cells parse as numbers, dates or times, but may well be something else.
/// Such a column stays text, unless an option decides.
///
/// | Cells | Could be |
/// | --- | --- |
/// | `12E3`, and no number with a point or a signed exponent | codes |
/// | `3.9` and `3.10` | versions |
/// | `10.11.12`, `20-11-45` | versions or codes |
/// | `3/14/55` | of either century: Excel reads 30 to 68 as 19xx, and POSIX as 20xx |
/// | `3:45` | durations |
struct Doubts {
  /// Why a column stays text.
  struct Reason {
    var text: String
    /// The type that it would have.
    var type: ValueType
    /// The options that decide; nil if only naming the type does.
    var options: String?
  }

  private var code: String?
  private var hasCertainNumber = false
  private var versions = Versions()
  private var bareDate: String?
  private var disputedYear: (text: String, year: Int)?
  private var duration: String?
  /// Set by ``settle(_:_:)``.
  private(set) var reason: Reason?

  mutating func add(_ cell: UnsafeBufferPointer<UInt8>, _ own: TypeCandidates) {
    func text() -> String { String(decoding: cell, as: UTF8.self) }
    func hasLetter() -> Bool { cell.contains(where: ASCII.isLetter) }
    if own.contains(.wholePoint) { return }
    if own.contains(.point) {
      hasCertainNumber = true
      versions.add(cell)
    } else if own.contains(.real) {
      let isBare = cell.allSatisfy { ASCII.isDigit($0) || $0 | 0x20 == UInt8(ascii: "e") }
      if isBare { code = code ?? text() } else { hasCertainNumber = true }
    } else if own.contains(.time) {
      if duration == nil, cell[1] == UInt8(ascii: ":"), !hasLetter() { duration = text() }
    } else if !own.isDisjoint(with: [.stampDMY, .stampMDY]),
      let year = DateText.twoDigitYear(in: cell)
    {
      if disputedYear == nil, (30...68).contains(year) { disputedYear = (text(), year) }
      if bareDate == nil, cell.count == 8, !cell.contains(UInt8(ascii: "/")), !hasLetter() {
        bareDate = text()
      }
    }
  }

  /// Decides whether the column stays text, once its reading is known.
  mutating func settle(_ reading: ColumnConverter, _ options: ImportOptions) {
    let type = reading.type
    switch type {
    case .real where !hasCertainNumber:
      reason = code.map { Reason(text: "`\($0)` may be a code", type: type) }
    case .decimal where options.hasDecimalComma == nil:
      reason = versions.example.map { Reason(text: "`\($0)` may be a version", type: type) }
    case .time: reason = duration.map { Reason(text: "`\($0)` may be a duration", type: type) }
    case .date where options.firstYear == nil, .timestamp where options.firstYear == nil:
      let years = disputedYear == nil ? "" : " years=1930"
      if let bareDate, options.startsWithDay == nil {
        reason = Reason(
          text: "`\(bareDate)` may be a version or a code", type: type,
          options: "dates=\(reading.order.rawValue)\(years)")
      } else if let (text, year) = disputedYear {
        reason = Reason(
          text: "`\(text)` may be in 19\(year) or 20\(year)", type: type, options: "years=1930")
      }
    default: break
    }
  }
}

/// Recognizes decimals that are out of order as numbers, as the versions 3.9 and 3.10 are.
private struct Versions {
  private var isPossible = true
  /// By major version modulo 128: whether it has a minor version of one digit, or one like 10.
  private var hasShort: UInt128 = 0
  private var hasRound: UInt128 = 0
  private var roundText: String?

  var example: String? { isPossible && hasShort & hasRound != 0 ? roundText : nil }

  mutating func add(_ cell: UnsafeBufferPointer<UInt8>) {
    guard isPossible else { return }
    guard let point = cell.firstIndex(of: UInt8(ascii: ".")), (1...4).contains(point),
      case let minor = cell[(point + 1)...], minor.count <= 2,
      cell[..<point].allSatisfy(ASCII.isDigit), minor.count == 1 || minor.first != UInt8(ascii: "0")
    else { return isPossible = false }
    let bit = UInt128(1) << (cell[..<point].reduce(0) { $0 * 10 + Int($1 & 15) } % 128)
    if minor.count == 1 {
      hasShort |= bit
    } else if minor.last == UInt8(ascii: "0") {
      hasRound |= bit
      roundText = roundText ?? String(decoding: cell, as: UTF8.self)
    }
  }
}
