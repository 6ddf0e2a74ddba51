/// A count with its noun in the matching number: `1 segment`, `2 segments`.
/// - Parameter plural: needed unless it is the singular plus `s`. Both forms may include a verb.
public func counted(_ count: some BinaryInteger, _ singular: String, _ plural: String? = nil)
  -> String
{
  "\(count) " + agreeing(count, singular, plural)
}

/// The form of a noun, verb or pronoun that agrees with a count, without the count itself.
public func agreeing(_ count: some BinaryInteger, _ singular: String, _ plural: String? = nil)
  -> String
{
  count == 1 ? singular : plural ?? singular + "s"
}

extension [String] {
  /// Joins the names as in `n1, n2 and n3`.
  public var inProse: String {
    guard count > 1, let last else { return first ?? "none" }
    return dropLast().joined(separator: ", ") + " and " + last
  }
}
