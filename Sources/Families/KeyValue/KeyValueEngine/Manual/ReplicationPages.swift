import EngineAPI

extension KeyValueManual {
  /// These commands work only on the nodes of `\topology kv replicas` or `cluster`.
  static var replication: [ManualPage] {
    group(
      "replication",
      [
        page(
          "ASKING", "",
          "Lets the next command use a slot that this cluster node is importing.", "O(1)"),
        page(
          "CLUSTER", "subcommand [argument ...]",
          "Inspects or changes `\\topology kv cluster`. CLUSTER HELP lists the subcommands.",
          "O(N), N nodes, or N keys for the subcommands that list or move keys"),
        page(
          "MIGRATE", "host port key destination-db timeout [COPY] [REPLACE] [KEYS key [key ...]]",
          "Moves keys to another node of `\\topology kv cluster`.", "O(N), N bytes moved"),
        page(
          "READONLY", "",
          "Lets this connection read from a cluster replica instead of being redirected.", "O(1)"),
        page("READWRITE", "", "Undoes READONLY.", "O(1)"),
        page(
          "REPLICAOF", "host port",
          "Makes a node of `\\topology kv replicas` follow another one. REPLICAOF NO ONE makes it "
            + "a primary. SENTINEL MASTERS shows the primary that the sentinels monitor.", "O(1)"),
      ])
  }
}
