/// A family's support for `\topology FAMILY multileader`, in which every node accepts writes.
package struct MultiLeaderSupport: Sendable {
  let cluster: ClusterSupport
  let workload: VersionWorkload

  package init(cluster: ClusterSupport, workload: VersionWorkload) {
    (self.cluster, self.workload) = (cluster, workload)
  }
}
