/// The limits of `cassandra.yaml` that can be changed in `system_views.settings`.
struct Thresholds {
  var batchSizeFailureKibibytes = 50
  var batchSizeWarningKibibytes = 5
  var tombstoneFailureCount = 100_000
  var tombstoneWarningCount = 1000

  static var settings: [(name: String, value: WritableKeyPath<Thresholds, Int>)] {
    [
      ("batch_size_fail_threshold_in_kb", \.batchSizeFailureKibibytes),
      ("batch_size_warn_threshold_in_kb", \.batchSizeWarningKibibytes),
      ("tombstone_failure_threshold", \.tombstoneFailureCount),
      ("tombstone_warn_threshold", \.tombstoneWarningCount),
    ]
  }
}
