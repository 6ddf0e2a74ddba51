import EngineAPI

/// `/api/definitions`, and virtual hosts, users, permissions and policies one at a time.
extension ManagementAPI {
  static let definitionRoutes: [Route] =
    ["definitions", "definitions/:vhost"].flatMap { path -> [Route] in
      [
        .get(path, .administrator, exportDefinitions),
        .on("POST", path, .administrator, importDefinitions),
      ]
    } + [
      .get("vhosts", .member, listHosts), .get("vhosts/:vhost", .administrator, showHost),
      .on("PUT", "vhosts/:vhost", .administrator, putHost),
      .on("DELETE", "vhosts/:vhost", .administrator, deleteHost),
      .get("users", .administrator, listUsers), .get("users/:user", .administrator, showUser),
      .on("PUT", "users/:user", .administrator, putUser),
      .on("DELETE", "users/:user", .administrator, deleteUser),
      .get("permissions", .administrator, listPermissions),
      .get("users/:user/permissions", .administrator, listPermissions),
      .get("vhosts/:vhost/permissions", .administrator, listPermissions),
      .get("permissions/:vhost/:user", .administrator, showPermission),
      .on("PUT", "permissions/:vhost/:user", .administrator, putPermission),
      .on("DELETE", "permissions/:vhost/:user", .administrator, deletePermission),
      .get("policies", .member, listPolicies), .get("policies/:vhost", .member, listPolicies),
      .get("policies/:vhost/:name", .policymaker, showPolicy),
      .on("PUT", "policies/:vhost/:name", .policymaker, putPolicy),
      .on("DELETE", "policies/:vhost/:name", .policymaker, deletePolicy),
    ]

  // MARK: - Definitions

  /// The top-level JSON members in a single virtual host's export, whose entries omit `vhost`.
  private static let hostMembers = ["parameters", "policies", "queues", "exchanges", "bindings"]

  private static func entries(_ name: String, of file: JSON) -> [JSON] {
    if case .array(let entries)? = file[name] { entries } else { [] }
  }

  private static func exportDefinitions(_ call: ManagementCall) throws(EngineError) -> JSON {
    let file = DefinitionsFile.json(call.broker)
    guard call.segments["vhost"] != nil else { return file }
    let host = JSON.string(try call.host().name)
    let members = hostMembers.map { name in
      let own = entries(name, of: file).compactMap { entry -> JSON? in
        guard entry["vhost"] == host, case .object(let members) = entry else { return nil }
        return .object(members.filter { $0.name != "vhost" })
      }
      return JSON.Member(name, .array(own))
    }
    return .object([JSON.Member("rabbit_version", .string(rabbitMQVersion))] + members)
  }

  private static func importDefinitions(_ call: ManagementCall) throws(EngineError)
    -> ManagementResponse
  {
    var file = call.body
    for name in Definition.Kind.allCases.compactMap(\.member) + ["parameters"] {
      if case .array = file[name] ?? [] { continue }
      throw .usage("\(name) must be an array")
    }
    if call.segments["vhost"] != nil {
      let host: JSON = ["vhost": .string(try call.targetHost().name)]
      file = .object(
        hostMembers.map { name in
          JSON.Member(name, .array(entries(name, of: call.body).map { $0.merging(host) }))
        })
    }
    let notices = try DefinitionsFile.add(file, to: call.broker).notices
    guard notices.isEmpty else {
      throw .usage(notices.joined(separator: "; ") + "; all other definitions were imported")
    }
    return .noContent
  }

  // MARK: - Virtual hosts

  private static func json(of host: VirtualHost, _ broker: Broker) -> JSON {
    let metadata = Definition.host(host).json["metadata"] ?? [:]
    return metadata.merging(["name": .string(host.name), "metadata": metadata, "tracing": false])
      .merging(["default_queue_type": .string(host.defaultQueueKind?.rawValue ?? "undefined")])
      .merging(
        totals(of: host.queues.values.compactMap { ClusterLookup(broker).holder(of: $0)?.queue }))
  }

  private static func listHosts(_ call: ManagementCall) throws(EngineError) -> JSON {
    .array(try call.listedHosts().map { json(of: $0, call.broker) })
  }

  private static func showHost(_ call: ManagementCall) throws(EngineError) -> JSON {
    json(of: try call.host(), call.broker)
  }

  /// The user who creates a virtual host gets all permissions in it.
  private static func putHost(_ call: ManagementCall) throws(EngineError) -> ManagementResponse {
    try call.refuse("tracing", unless: false, "false")
    let name = JSON.string(call["vhost"])
    let isNew = call.broker.metadata.hosts[call["vhost"]] == nil
    let metadata = call.body.merging([
      "description": call.body["description"] ?? "",
      "default_queue_type": call.body["default_queue_type"] ?? call.body["defaultqueuetype"]
        ?? .null,
    ])
    try DefinitionEditor(call.broker).add(Definition(.host, ["name": name, "metadata": metadata]))
    if isNew {
      let all: JSON = ["configure": ".*", "write": ".*", "read": ".*"]
      try DefinitionEditor(call.broker).add(
        Definition(.permission, all.merging(["user": .string(call.user.name), "vhost": name])))
    }
    return ManagementResponse(isNew: isNew)
  }

  private static func deleteHost(_ call: ManagementCall) throws(EngineError) -> ManagementResponse {
    try DefinitionEditor(call.broker).delete(try call.host())
    return .noContent
  }

  // MARK: - Users and permissions

  private static func listUsers(_ call: ManagementCall) throws(EngineError) -> JSON {
    .array(call.broker.metadata.sortedUsers.map { Definition.user($0).json })
  }

  private static func showUser(_ call: ManagementCall) throws(EngineError) -> JSON {
    Definition.user(try call.found(call.broker.metadata.users[call["user"]])).json
  }

  /// As in RabbitMQ, a body without a password or a hash removes the user's password.
  private static func putUser(_ call: ManagementCall) throws(EngineError) -> ManagementResponse {
    guard let tags = call.body["tags"] else { throw .usage("tags_not_present") }
    let (password, hash) = (try call.text("password") ?? "", try call.text("password_hash") ?? "")
    guard password.isEmpty || hash.isEmpty else {
      throw .usage("both_password_and_password_hash_are_provided")
    }
    if hash.isEmpty {
      try call.refuse("hashing_algorithm", unless: "rabbit_password_hashing_sha256", "")
    }
    let algorithm = JSON.string(try call.text("hashing_algorithm") ?? "")
    let secret: JSON =
      password.isEmpty
      ? ["password_hash": .string(hash), "hashing_algorithm": algorithm]
      : ["password": .string(password)]
    let isNew = call.broker.metadata.users[call["user"]] == nil
    try DefinitionEditor(call.broker).add(
      Definition(.user, secret.merging(["name": .string(call["user"]), "tags": tags])))
    return ManagementResponse(isNew: isNew)
  }

  private static func deleteUser(_ call: ManagementCall) throws(EngineError) -> ManagementResponse {
    try DefinitionEditor(call.broker).deleteUser(
      try call.found(call.broker.metadata.users[call["user"]]).name)
    return .noContent
  }

  /// The permissions of the user and in the virtual host that the path names, if it does.
  private static func permissions(_ call: ManagementCall) throws(EngineError) -> [JSON] {
    let hosts = try call.listedHosts()
    var users = call.broker.metadata.sortedUsers
    if let name = call.segments["user"] {
      users = [try call.found(call.broker.metadata.users[name])]
    }
    return users.flatMap { user in
      hosts.compactMap { host in
        user.permissions[host.name].map { Definition.permission($0, of: user, in: host.name).json }
      }
    }
  }

  private static func listPermissions(_ call: ManagementCall) throws(EngineError) -> JSON {
    .array(try permissions(call))
  }

  private static func showPermission(_ call: ManagementCall) throws(EngineError) -> JSON {
    try call.found(try permissions(call).first)
  }

  private static func putPermission(_ call: ManagementCall) throws(EngineError)
    -> ManagementResponse
  {
    guard let user = call.broker.metadata.users[call["user"]],
      call.broker.metadata.hosts[call["vhost"]] != nil
    else {
      throw .usage("vhost_or_user_not_found")
    }
    try call.require("configure", "write", "read")
    let isNew = user.permissions[call["vhost"]] == nil
    let names: JSON = ["user": .string(user.name), "vhost": .string(call["vhost"])]
    try DefinitionEditor(call.broker).add(Definition(.permission, call.body.merging(names)))
    return ManagementResponse(isNew: isNew)
  }

  private static func deletePermission(_ call: ManagementCall) throws(EngineError)
    -> ManagementResponse
  {
    _ = try showPermission(call)
    DefinitionEditor(call.broker).clearPermissions(of: call["user"], in: call["vhost"])
    return .noContent
  }

  // MARK: - Policies

  private static func listPolicies(_ call: ManagementCall) throws(EngineError) -> JSON {
    .array(
      try call.listedHosts().flatMap { host in
        host.policies.sorted { ($0.priority, $0.name) < ($1.priority, $1.name) }
          .map { Definition.policy($0, in: host, isOperatorPolicy: false).json }
      })
  }

  private static func showPolicy(_ call: ManagementCall) throws(EngineError) -> JSON {
    let host = try call.host()
    let policy = try call.found(host.policies.first { $0.isNamed(call["name"]) })
    return Definition.policy(policy, in: host, isOperatorPolicy: false).json
  }

  private static func putPolicy(_ call: ManagementCall) throws(EngineError) -> ManagementResponse {
    let host = try call.targetHost()
    try call.require("pattern", "definition")
    let isNew = !host.policies.contains { $0.isNamed(call["name"]) }
    let policy: JSON = [
      "name": .string(call["name"]), "vhost": .string(host.name),
      "pattern": .optional(try call.text("pattern")),
      "definition": try call.table("definition").json,
      "apply-to": .string(try call.text("apply-to") ?? "all"),
      "priority": .int(try call.integer("priority", atLeast: .min) ?? 0),
    ]
    try DefinitionEditor(call.broker).add(Definition(.policy, policy))
    return ManagementResponse(isNew: isNew)
  }

  private static func deletePolicy(_ call: ManagementCall) throws(EngineError) -> ManagementResponse
  {
    _ = try showPolicy(call)
    try DefinitionEditor(call.broker).deletePolicy(
      call["name"], of: try call.host(), isOperatorPolicy: false)
    return .noContent
  }
}
