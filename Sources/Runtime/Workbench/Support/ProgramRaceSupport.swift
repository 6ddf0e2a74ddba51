/// How the search for an application's races reads a family's requests.
package struct ProgramRaceSupport: Sendable {
  package enum Role: Equatable, Sendable {
    /// Another session may observe the request, or change its result.
    case shared
    /// It affects only its own session, so a switch before it equals a switch after it.
    case local
    /// The session's requests are only queued from now on, until one with ``commits``.
    case beginsBatch
    case commits
    /// It gives a key a TTL. That is a lease if the same actor later deletes the key.
    case setsExpiry(key: String, milliseconds: Int64)
    case mayDelete(keys: [String])
  }

  /// Classifies a request by the words of its readable text, and its session's isolation level.
  let role: @Sendable (_ words: [String], _ isolation: String?) -> Role

  package init(role: @escaping @Sendable ([String], String?) -> Role) { self.role = role }
}
