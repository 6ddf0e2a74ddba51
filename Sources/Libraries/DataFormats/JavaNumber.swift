/// Floating-point numbers as Java's `toString` formats them: `1.0`, `1.0E10`, `1.0E-5`, `NaN`.
///
/// Cassandra, Elasticsearch and Neo4j all use this format. Swift and Java both print the shortest
/// digits that identify the number, but Java uses an exponent below 10⁻³ and from 10⁷ on.
public enum JavaNumber {
  /// `Double.toString`
  public static func text(_ value: Double) -> String { text(value.description, value) }

  /// `Float.toString`
  public static func text(_ value: Float) -> String { text(value.description, Double(value)) }

  private static func text(_ shortest: String, _ value: Double) -> String {
    guard value.isFinite else { return value.isNaN ? "NaN" : value < 0 ? "-Infinity" : "Infinity" }
    guard value != 0, value.magnitude >= 1e7 || value.magnitude < 1e-3 else { return shortest }
    let parts = shortest.drop { $0 == "-" }.split(separator: "e")
    let allDigits = parts[0].filter { $0 != "." }
    var digits = allDigits.drop { $0 == "0" }
    let pointIndex = parts[0].prefix { $0 != "." }.count - (allDigits.count - digits.count)
    let exponent = (parts.count > 1 ? Int(parts[1]) ?? 0 : 0) + pointIndex - 1
    while digits.last == "0" { digits.removeLast() }
    let fraction = digits.count > 1 ? digits.dropFirst() : "0"
    return "\(value < 0 ? "-" : "")\(digits.prefix(1)).\(fraction)E\(exponent)"
  }
}
