import EngineAPI

/// The broker's virtual hosts and users. Each virtual host holds its own exchanges, queues and
/// policies.
///
/// Invariants:
/// 1. Each virtual host and user is stored under its own name.
/// 2. Removing a virtual host removes all permissions for it.
struct MetadataStore {
  private(set) var hosts: NameTable<VirtualHost> = [:]
  private(set) var users: NameTable<User> = [:]

  mutating func add(_ host: VirtualHost) { hosts[host.name] = host }

  mutating func add(_ user: User) { users[user.name] = user }

  mutating func remove(_ host: VirtualHost) {
    for user in sortedUsers { user.permissions[host.name] = nil }
    hosts[host.name] = nil
  }

  mutating func removeUser(named name: String) -> User? { users.removeValue(forKey: name) }

  /// Creates the default virtual host and the `guest` user of a new broker.
  mutating func addDefaults() throws(EngineError) {
    hosts[VirtualHost.defaultName] = VirtualHost(
      name: VirtualHost.defaultName, description: "Default virtual host")
    let salt: [UInt8] = [1, 2, 3, 4]
    let guest = User(
      name: User.guestName, passwordHash: Password.hash("guest", salt: salt),
      tags: ["administrator"])
    guest.permissions[VirtualHost.defaultName] = try .all()
    users[guest.name] = guest
  }

  /// - Throws: 530 (NOT_ALLOWED) if the virtual host does not exist.
  func host(_ name: String) throws(EngineError) -> VirtualHost {
    if let host = hosts[name] { return host }
    throw .amqp(
      .notAllowed, "vhost \(name) not found",
      hint: NearestName.hint(name, among: hosts.sortedNames))
  }

  var sortedHosts: [VirtualHost] { hosts.sortedValues }

  var sortedUsers: [User] { users.sortedValues }

  func accepts(password: String, of user: String) -> Bool {
    users[user].map { Password.matches(password, for: $0.passwordHash) } ?? false
  }

  /// Looks up the user and the virtual host of a new connection.
  /// - Throws: 403 for an unknown user, or 530 if the user has no access to the virtual host.
  func authorize(_ userName: String, in hostName: String) throws(EngineError) -> (User, VirtualHost)
  {
    guard let user = users[userName] else { throw .loginRefused }
    let host = try host(hostName)
    guard user.permissions[hostName] != nil else {
      throw .amqp(
        .notAllowed, "access to vhost '\(hostName)' refused for user '\(userName)'",
        hint: "rabbitmqctl set_permissions -p \(hostName) \(userName) '.*' '.*' '.*'")
    }
    return (user, host)
  }

  /// All definitions in dependency order, so that they can be replayed.
  func definitions(ofDurableOnly isDurableOnly: Bool) -> [Definition] {
    var all: [Definition] = sortedHosts.map { .host($0) } + sortedUsers.map { .user($0) }
    for user in sortedUsers {
      for (host, permissions) in zip(user.permissions.sortedNames, user.permissions.sortedValues) {
        all.append(.permission(permissions, of: user, in: host))
      }
    }
    for host in sortedHosts {
      all += host.policies.map { .policy($0, in: host, isOperatorPolicy: false) }
      all += host.operatorPolicies.map { .policy($0, in: host, isOperatorPolicy: true) }
      let exchanges = host.sortedExchanges.filter { $0.isDurable || !isDurableOnly }
      all += exchanges.filter { !$0.isPredeclared }.map { .exchange($0, in: host) }
      all += host.sortedQueues.filter { $0.isDurable || !isDurableOnly }.map { .queue($0) }
      for exchange in exchanges {
        all += exchange.sortedBindings.filter { $0.isDurable || !isDurableOnly }
          .map { .binding($0, in: host) }
      }
    }
    return all
  }

  func queue(definedBy definition: Definition) -> Queue? {
    guard definition.kind == .queue else { return nil }
    return hosts[definition.json["vhost"]?.stringValue ?? ""]?
      .queues[definition.json["name"]?.stringValue ?? ""]
  }
}
