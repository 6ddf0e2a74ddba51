/// A user name, in the protocols that have no database name to select a copy of the data:
/// `guest@test-17` logs in to the copy `test-17` as `guest`. An email address selects no copy.
package struct Login {
  /// The name for protocols that check no password.
  package static let anyUser = "anyone"

  package let user: String
  package let copy: String?

  package init(_ text: String) {
    let name = DatabaseName(text)
    let isEmail = name.copy?.contains(".") == true && name.name != Self.anyUser
    (user, copy) = isEmail ? (text, nil) : (name.name, name.copy)
  }
}
