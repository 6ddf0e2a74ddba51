import DateTime
import EngineAPI

/// Index names with date math: `<logs-{now/d}>`, `<logs-{now/M{yyyy.MM|+02:00}}>`.
///
/// **Source:** Elasticsearch, Date math support in index names.
enum DateMathName {
  /// - Returns: the name unchanged if it has no date math.
  static func resolved(_ name: String, now: Int64) throws(SearchError) -> String {
    guard name.utf8.first == UInt8(ascii: "<"), name.hasSuffix(">") else { return name }
    let inner = name.dropFirst().dropLast()
    var (result, expression, depth, isEscaped) = ("", "", 0, false)
    for character in inner {
      if character == "\\", !isEscaped {
        isEscaped = true
        continue
      }
      defer { isEscaped = false }
      if !isEscaped, character == "{" || character == "}" {
        depth += character == "{" ? 1 : -1
        guard 0...2 ~= depth else { throw invalidName(inner, "invalid character [\(character)]") }
        if depth == 0 {
          result += try text(of: expression, now: now)
          expression = ""
        } else if depth == 2 {
          expression.append("{")
        }
      } else if depth > 0 {
        expression.append(character)
      } else {
        result.append(character)
      }
    }
    guard depth == 0 else { throw invalidName(inner, "date math placeholder is open ended") }
    guard !result.isEmpty else { throw SearchError("parse_exception", "nothing captured") }
    return result
  }

  private static func invalidName(_ name: Substring, _ reason: String) -> SearchError {
    SearchError("parse_exception", "invalid dynamic name expression [\(name)]. \(reason)")
  }

  /// - Parameter expression: `now/d`, or with a format and a time zone: `now/d{yyyy|+02:00`.
  private static func text(of expression: String, now: Int64) throws(SearchError) -> String {
    let parts = expression.split(separator: "{", maxSplits: 1)
    let form = parts.count > 1 ? parts[1].split(separator: "|", maxSplits: 1) : []
    let format = try DateFormat(form.first.map(String.init) ?? "uuuu.MM.dd")
    guard let zone = form.count > 1 ? TimeZone(String(form[1])) : .utc else {
      throw .illegalArgument("Unknown time-zone ID: \(form[1])")
    }
    let instant = try DateMath.evaluate(
      String(parts.first ?? ""), format, in: zone, now: now, roundsUp: false)
    return format.text(instant, in: zone)
  }
}
