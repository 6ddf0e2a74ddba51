/// An index that PostgreSQL declares on a system catalog.
///
/// System tables are computed, so these indexes store nothing and the planner uses ``SystemKey``
/// instead. Tools read them, and GROUP BY relies on the primary keys.
///
/// **Source:** PostgreSQL 15, the contents of pg_index.
struct SystemIndex: Sendable {
  let definition: IndexDefinition
  /// The index's constraint, which has the same OID; nil unless the index is unique.
  let constraint: Constraint?

  static let all: [SystemIndex] = declarations.split(separator: "\n").compactMap(Self.init)
    .sorted { $0.definition.id < $1.definition.id }

  private static let byID = Dictionary(uniqueKeysWithValues: all.map { ($0.definition.id, $0) })
  private static let byTable = Dictionary(grouping: all, by: \.definition.relation)

  static func find(_ id: ObjectID) -> SystemIndex? { (112...6247).contains(id) ? byID[id] : nil }

  static func of(_ table: ObjectID) -> [SystemIndex] {
    table < Catalog.firstUserID ? byTable[table] ?? [] : []
  }

  private init?(_ line: Substring) {
    let words = line.split(separator: " ")
    guard let id = ObjectID(words[0]),
      let tableID = SystemTables.id(of: "pg_\(words[1])", in: Catalog.systemSchema),
      let table = SystemTables.definitions[tableID]
    else { return nil }
    let attributes = words[4].split(separator: ",").compactMap {
      table.attribute(named: String($0))
    }
    let keys = attributes.map {
      IndexDefinition.Key(
        attribute: $0, bound: .column($0, table.columns[$0].type), isDescending: false,
        nullsFirst: false)
    }
    let (name, isUnique) = ("pg_\(words[3])", words[2] != "i")
    definition = IndexDefinition(
      id: id, schema: table.schema, name: name, relation: tableID, keys: keys, isUnique: isUnique)
    let kind: Constraint.Kind = words[2] == "p" ? .primaryKey(index: id) : .unique(index: id)
    constraint = isUnique ? Constraint(id: id, name: name, kind: kind, columns: attributes) : nil
  }

  /// One index per line: OID, table, kind (primary, unique or plain), name and columns. Names omit
  /// `pg_`.
  private static let declarations = """
    2650 aggregate p aggregate_fnoid_index aggfnoid
    2651 am u am_name_index amname
    2652 am p am_oid_index oid
    2653 amop u amop_fam_strat_index amopfamily,amoplefttype,amoprighttype,amopstrategy
    2654 amop u amop_opr_fam_index amopopr,amoppurpose,amopfamily
    2756 amop p amop_oid_index oid
    2655 amproc u amproc_fam_proc_index amprocfamily,amproclefttype,amprocrighttype,amprocnum
    2757 amproc p amproc_oid_index oid
    2656 attrdef u attrdef_adrelid_adnum_index adrelid,adnum
    2657 attrdef p attrdef_oid_index oid
    2658 attribute u attribute_relid_attnam_index attrelid,attname
    2659 attribute p attribute_relid_attnum_index attrelid,attnum
    2694 auth_members p auth_members_role_member_index roleid,member
    2695 auth_members u auth_members_member_role_index member,roleid
    2676 authid u authid_rolname_index rolname
    2677 authid p authid_oid_index oid
    2660 cast p cast_oid_index oid
    2661 cast u cast_source_target_index castsource,casttarget
    2662 class p class_oid_index oid
    2663 class u class_relname_nsp_index relname,relnamespace
    3455 class i class_tblspc_relfilenode_index reltablespace,relfilenode
    3085 collation p collation_oid_index oid
    3164 collation u collation_name_enc_nsp_index collname,collencoding,collnamespace
    2579 constraint i constraint_conparentid_index conparentid
    2664 constraint i constraint_conname_nsp_index conname,connamespace
    2665 constraint u constraint_conrelid_contypid_conname_index conrelid,contypid,conname
    2666 constraint i constraint_contypid_index contypid
    2667 constraint p constraint_oid_index oid
    2668 conversion u conversion_default_index connamespace,conforencoding,contoencoding,oid
    2669 conversion u conversion_name_nsp_index conname,connamespace
    2670 conversion p conversion_oid_index oid
    2671 database u database_datname_index datname
    2672 database p database_oid_index oid
    2965 db_role_setting p db_role_setting_databaseid_rol_index setdatabase,setrole
    827 default_acl u default_acl_role_nsp_obj_index defaclrole,defaclnamespace,defaclobjtype
    828 default_acl p default_acl_oid_index oid
    2673 depend i depend_depender_index classid,objid,objsubid
    2674 depend i depend_reference_index refclassid,refobjid,refobjsubid
    2675 description p description_o_c_o_index objoid,classoid,objsubid
    3502 enum p enum_oid_index oid
    3503 enum u enum_typid_label_index enumtypid,enumlabel
    3534 enum u enum_typid_sortorder_index enumtypid,enumsortorder
    3467 event_trigger u event_trigger_evtname_index evtname
    3468 event_trigger p event_trigger_oid_index oid
    3080 extension p extension_oid_index oid
    3081 extension u extension_name_index extname
    112 foreign_data_wrapper p foreign_data_wrapper_oid_index oid
    548 foreign_data_wrapper u foreign_data_wrapper_name_index fdwname
    113 foreign_server p foreign_server_oid_index oid
    549 foreign_server u foreign_server_name_index srvname
    3119 foreign_table p foreign_table_relid_index ftrelid
    2678 index i index_indrelid_index indrelid
    2679 index p index_indexrelid_index indexrelid
    2187 inherits i inherits_parent_index inhparent
    2680 inherits p inherits_relid_seqno_index inhrelid,inhseqno
    3395 init_privs p init_privs_o_c_o_index objoid,classoid,objsubid
    2681 language u language_name_index lanname
    2682 language p language_oid_index oid
    2683 largeobject p largeobject_loid_pn_index loid,pageno
    2996 largeobject_metadata p largeobject_metadata_oid_index oid
    2684 namespace u namespace_nspname_index nspname
    2685 namespace p namespace_oid_index oid
    2686 opclass u opclass_am_name_nsp_index opcmethod,opcname,opcnamespace
    2687 opclass p opclass_oid_index oid
    2688 operator p operator_oid_index oid
    2689 operator u operator_oprname_l_r_n_index oprname,oprleft,oprright,oprnamespace
    2754 opfamily u opfamily_am_name_nsp_index opfmethod,opfname,opfnamespace
    2755 opfamily p opfamily_oid_index oid
    6246 parameter_acl u parameter_acl_parname_index parname
    6247 parameter_acl p parameter_acl_oid_index oid
    3351 partitioned_table p partitioned_table_partrelid_index partrelid
    3257 policy p policy_oid_index oid
    3258 policy u policy_polrelid_polname_index polrelid,polname
    2690 proc p proc_oid_index oid
    2691 proc u proc_proname_args_nsp_index proname,proargtypes,pronamespace
    6110 publication p publication_oid_index oid
    6111 publication u publication_pubname_index pubname
    6238 publication_namespace p publication_namespace_oid_index oid
    6239 publication_namespace u publication_namespace_pnnspid_pnpubid_index pnnspid,pnpubid
    6112 publication_rel p publication_rel_oid_index oid
    6113 publication_rel u publication_rel_prrelid_prpubid_index prrelid,prpubid
    6116 publication_rel i publication_rel_prpubid_index prpubid
    2228 range u range_rngmultitypid_index rngmultitypid
    3542 range p range_rngtypid_index rngtypid
    6001 replication_origin p replication_origin_roiident_index roident
    6002 replication_origin u replication_origin_roname_index roname
    2692 rewrite p rewrite_oid_index oid
    2693 rewrite u rewrite_rel_rulename_index ev_class,rulename
    3597 seclabel p seclabel_object_index objoid,classoid,objsubid,provider
    5002 sequence p sequence_seqrelid_index seqrelid
    1232 shdepend i shdepend_depender_index dbid,classid,objid,objsubid
    1233 shdepend i shdepend_reference_index refclassid,refobjid
    2397 shdescription p shdescription_o_c_index objoid,classoid
    3593 shseclabel p shseclabel_object_index objoid,classoid,provider
    3379 statistic_ext i statistic_ext_relid_index stxrelid
    3380 statistic_ext p statistic_ext_oid_index oid
    3997 statistic_ext u statistic_ext_name_index stxname,stxnamespace
    3433 statistic_ext_data p statistic_ext_data_stxoid_inh_index stxoid,stxdinherit
    6114 subscription p subscription_oid_index oid
    6115 subscription u subscription_subname_index subdbid,subname
    6117 subscription_rel p subscription_rel_srrelid_srsubid_index srrelid,srsubid
    2697 tablespace p tablespace_oid_index oid
    2698 tablespace u tablespace_spcname_index spcname
    3574 transform p transform_oid_index oid
    3575 transform u transform_type_lang_index trftype,trflang
    2699 trigger i trigger_tgconstraint_index tgconstraint
    2701 trigger u trigger_tgrelid_tgname_index tgrelid,tgname
    2702 trigger p trigger_oid_index oid
    3608 ts_config u ts_config_cfgname_index cfgname,cfgnamespace
    3712 ts_config p ts_config_oid_index oid
    3609 ts_config_map p ts_config_map_index mapcfg,maptokentype,mapseqno
    3604 ts_dict u ts_dict_dictname_index dictname,dictnamespace
    3605 ts_dict p ts_dict_oid_index oid
    3606 ts_parser u ts_parser_prsname_index prsname,prsnamespace
    3607 ts_parser p ts_parser_oid_index oid
    3766 ts_template u ts_template_tmplname_index tmplname,tmplnamespace
    3767 ts_template p ts_template_oid_index oid
    2703 type p type_oid_index oid
    2704 type u type_typname_nsp_index typname,typnamespace
    174 user_mapping p user_mapping_oid_index oid
    175 user_mapping u user_mapping_user_server_index umuser,umserver
    """
}
