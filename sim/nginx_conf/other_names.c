/*
 * The names that real nginx knows, so that the reader can tell an unsupported feature from a typo.
 * They come from the tables in Debian's 1.22.1, plus common directives of its dynamic modules and
 * of later versions.
 */
#include "sim/nginx_conf/reader.h"

static const struct {
    const char *prefix, *names;
} other_directives[] = {
    {"proxy_",
     "bind cache cache_background_update cache_convert_head cache_key cache_lock "
     "cache_lock_age cache_lock_timeout cache_max_range_offset cache_methods cache_min_uses "
     "cache_path cache_revalidate cache_use_stale cache_valid cookie_flags force_ranges "
     "ignore_client_abort ignore_headers intercept_errors limit_rate max_temp_file_size "
     "method next_upstream_timeout no_cache pass_request_body pass_request_headers "
     "send_lowat set_body ssl_certificate ssl_certificate_key ssl_ciphers ssl_conf_command "
     "ssl_crl ssl_name ssl_password_file ssl_protocols ssl_server_name ssl_session_reuse "
     "ssl_trusted_certificate ssl_verify ssl_verify_depth store store_access "
     "temp_file_write_size temp_path timeout "},
    {"fastcgi_",
     "bind buffer_size buffering buffers busy_buffers_size cache cache_background_update "
     "cache_bypass cache_key cache_lock cache_lock_age cache_lock_timeout "
     "cache_max_range_offset cache_methods cache_min_uses cache_path cache_revalidate "
     "cache_use_stale cache_valid catch_stderr connect_timeout force_ranges hide_header "
     "ignore_client_abort ignore_headers index intercept_errors keep_conn limit_rate "
     "max_temp_file_size next_upstream next_upstream_timeout next_upstream_tries no_cache "
     "param pass pass_header pass_request_body pass_request_headers read_timeout "
     "request_buffering send_lowat send_timeout socket_keepalive split_path_info store "
     "store_access temp_file_write_size temp_path "},
    {"uwsgi_",
     "bind buffer_size buffering buffers busy_buffers_size cache cache_background_update "
     "cache_bypass cache_key cache_lock cache_lock_age cache_lock_timeout "
     "cache_max_range_offset cache_methods cache_min_uses cache_path cache_revalidate "
     "cache_use_stale cache_valid connect_timeout force_ranges hide_header "
     "ignore_client_abort ignore_headers intercept_errors limit_rate max_temp_file_size "
     "modifier1 modifier2 next_upstream next_upstream_timeout next_upstream_tries no_cache "
     "param pass pass_header pass_request_body pass_request_headers read_timeout "
     "request_buffering send_timeout socket_keepalive ssl_certificate ssl_certificate_key "
     "ssl_ciphers ssl_conf_command ssl_crl ssl_name ssl_password_file ssl_protocols "
     "ssl_server_name ssl_session_reuse ssl_trusted_certificate ssl_verify ssl_verify_depth "
     "store store_access string temp_file_write_size temp_path "},
    {"scgi_", "bind buffer_size buffering buffers busy_buffers_size cache cache_background_update "
              "cache_bypass cache_key cache_lock cache_lock_age cache_lock_timeout "
              "cache_max_range_offset cache_methods cache_min_uses cache_path cache_revalidate "
              "cache_use_stale cache_valid connect_timeout force_ranges hide_header "
              "ignore_client_abort ignore_headers intercept_errors limit_rate max_temp_file_size "
              "next_upstream next_upstream_timeout next_upstream_tries no_cache param pass "
              "pass_header pass_request_body pass_request_headers read_timeout request_buffering "
              "send_timeout socket_keepalive store store_access temp_file_write_size temp_path "},
    {"grpc_",
     "bind buffer_size connect_timeout hide_header ignore_headers intercept_errors "
     "next_upstream next_upstream_timeout next_upstream_tries pass pass_header read_timeout "
     "send_timeout set_header socket_keepalive ssl_certificate ssl_certificate_key "
     "ssl_ciphers ssl_conf_command ssl_crl ssl_name ssl_password_file ssl_protocols "
     "ssl_server_name ssl_session_reuse ssl_trusted_certificate ssl_verify ssl_verify_depth "},
    {"memcached_", "bind buffer_size connect_timeout gzip_flag next_upstream next_upstream_timeout "
                   "next_upstream_tries pass read_timeout send_timeout socket_keepalive "},
    {"ssl_", "buffer_size certificate certificate_key client_certificate conf_command crl dhparam "
             "early_data ecdh_curve engine ocsp ocsp_cache ocsp_responder password_file "
             "reject_handshake session_ticket_key session_tickets stapling stapling_file "
             "stapling_responder stapling_verify trusted_certificate verify_client verify_depth "},
    {"", "absolute_redirect accept_mutex_delay add_after_body add_before_body add_trailer "
         "addition_types aio aio_write alias allow ancient_browser ancient_browser_value "
         "auth_basic auth_basic_user_file auth_delay auth_request auth_request_set "
         "autoindex_exact_size autoindex_format autoindex_localtime break charset_map "
         "charset_types chunked_transfer_encoding client_body_in_file_only "
         "client_body_in_single_buffer client_body_temp_path connection_pool_size "
         "create_full_put_path daemon dav_access dav_methods debug_connection debug_points deny "
         "directio directio_alignment disable_symlinks empty_gif env epoll_events error_page flv "
         "geo geoip_city geoip_country gunzip gunzip_buffers gzip_hash gzip_no_buffer "
         "gzip_static gzip_window hash http2 http2_body_preread_size http2_chunk_size "
         "http2_idle_timeout http2_max_concurrent_pushes http2_max_concurrent_streams "
         "http2_max_field_size http2_max_header_size http2_max_requests http2_pool_size "
         "http2_push http2_push_preload http2_recv_buffer_size http2_recv_timeout "
         "http2_streams_index_size http3 if if_modified_since ignore_invalid_headers "
         "image_filter internal keepalive_disable keepalive_time limit_conn limit_conn_dry_run "
         "limit_conn_log_level limit_conn_status limit_conn_zone limit_except limit_rate "
         "limit_rate_after limit_req limit_req_dry_run limit_req_log_level limit_req_status "
         "limit_req_zone lingering_close lingering_time lingering_timeout load_module lock_file "
         "log_subrequest "},
    {"", "mail map_hash_bucket_size map_hash_max_size master_process max_headers max_ranges "
         "merge_slashes min_delete_depth mirror mirror_request_body modern_browser "
         "modern_browser_value mp4 mp4_buffer_size mp4_max_buffer_size mp4_start_key_frame "
         "msie_padding msie_refresh open_file_cache open_file_cache_errors "
         "open_file_cache_events open_file_cache_min_uses open_file_cache_valid "
         "open_log_file_cache output_buffers override_charset pcre_jit perl perl_set "
         "port_in_redirect post_action postpone_gzipping postpone_output quic_gso quic_retry "
         "random random_index read_ahead real_ip_header real_ip_recursive recursive_error_pages "
         "referer_hash_bucket_size referer_hash_max_size request_pool_size resolver "
         "resolver_timeout return rewrite rewrite_log satisfy secure_link secure_link_md5 "
         "secure_link_secret send_lowat sendfile_max_chunk set set_real_ip_from slice "
         "source_charset split_clients ssi ssi_ignore_recycled_buffers ssi_last_modified "
         "ssi_min_file_chunk ssi_silent_errors ssi_types ssi_value_length ssl sticky stream "
         "stub_status sub_filter sub_filter_last_modified sub_filter_once sub_filter_types "
         "subrequest_output_buffer_size thread_pool timer_resolution uninitialized_variable_warn "
         "userid userid_domain userid_expires userid_flags userid_mark userid_name userid_p3p "
         "userid_path userid_service valid_referers variables_hash_bucket_size "
         "variables_hash_max_size worker_aio_requests worker_cpu_affinity worker_priority "
         "worker_rlimit_core working_directory xslt_stylesheet zone "},
};

static const char fixed_variables[] =
    "binary_remote_addr body_bytes_sent bytes_sent connection connection_requests "
    "connection_time connections_active connections_reading connections_waiting "
    "connections_writing content_length content_type date_gmt date_local document_root "
    "document_uri fastcgi_path_info fastcgi_script_name grpc_internal_trailers gzip_ratio "
    "host hostname http2 http_cookie http_host http_referer http_user_agent http_via "
    "http_x_forwarded_for https is_args limit_conn_status limit_req_status msec "
    "nginx_version pid pipe proxy_add_x_forwarded_for proxy_internal_body_length "
    "proxy_internal_chunked proxy_protocol_addr proxy_protocol_port "
    "proxy_protocol_server_addr proxy_protocol_server_port query_string realip_remote_addr "
    "realip_remote_port realpath_root remote_addr remote_port remote_user request "
    "request_body request_body_file request_completion request_filename request_id "
    "request_length request_method request_time request_uri scheme secure_link "
    "secure_link_expires sent_http_cache_control sent_http_connection "
    "sent_http_content_length sent_http_content_type sent_http_keep_alive "
    "sent_http_last_modified sent_http_link sent_http_location sent_http_transfer_encoding "
    "server_addr server_name server_port server_protocol slice_range status "
    "tcpinfo_rcv_space tcpinfo_rtt tcpinfo_rttvar tcpinfo_snd_cwnd time_iso8601 time_local "
    "uid_got uid_set upstream_addr upstream_bytes_received upstream_bytes_sent "
    "upstream_cache_etag upstream_cache_last_modified upstream_cache_status "
    "upstream_connect_time upstream_header_time upstream_response_length "
    "upstream_response_time upstream_status uri ";

static const char changeable_variables[] =
    "ancient_browser args invalid_referer limit_rate modern_browser msie proxy_host "
    "proxy_port ssl_alpn_protocol ssl_cipher ssl_ciphers ssl_client_cert "
    "ssl_client_escaped_cert ssl_client_fingerprint ssl_client_i_dn ssl_client_i_dn_legacy "
    "ssl_client_raw_cert ssl_client_s_dn ssl_client_s_dn_legacy ssl_client_serial "
    "ssl_client_v_end ssl_client_v_remain ssl_client_v_start ssl_client_verify ssl_curve "
    "ssl_curves ssl_early_data ssl_protocol ssl_server_name ssl_session_id "
    "ssl_session_reused uid_reset ";

bool nginx_is_other_directive(const char *name)
{
    for (size_t i = 0; i < sizeof other_directives / sizeof *other_directives; i++) {
        const char *rest = str_after_prefix(name, other_directives[i].prefix);
        if (rest && word_listed(rest, other_directives[i].names))
            return true;
    }
    return false;
}

bool nginx_is_fixed_variable(const char *name)
{
    return word_listed(name, fixed_variables);
}

bool nginx_is_builtin_variable(const char *name)
{
    if (str_match_prefix(name, "http_|sent_http_|sent_trailer_|cookie_|arg_|upstream_http_|"
                               "upstream_trailer_|upstream_cookie_"))
        return true;

    const bool is_capture = name[0] >= '1' && name[0] <= '9';
    return is_capture || nginx_is_fixed_variable(name) || word_listed(name, changeable_variables);
}
