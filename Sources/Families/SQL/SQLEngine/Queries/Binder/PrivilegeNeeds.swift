import EngineAPI
import SQLSyntax

/// The privileges that the statement being bound needs, and the role that must have them.
struct PrivilegeNeeds {
  /// The role whose privileges are checked inside a view; nil for the session's role.
  var actingRole: ObjectID?
  /// The privileges that the statement needs on relations; see ``checkAccessRequests()``.
  var accessRequests: [AccessRequest] = []
  /// The tables whose row security policies are currently being bound.
  var activePolicyTables: [ObjectID] = []

}
