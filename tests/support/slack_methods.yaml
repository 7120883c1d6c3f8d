# Slack's Web API methods that the bot calls or the simulator offers. slack_methods.py describes the fields.
# Take every value from https://docs.slack.dev/reference/methods, never from our code. The argument `token` is omitted,
# and so are most error codes that the simulator never returns.
common_errors: [invalid_array_arg, invalid_form_data, invalid_post_type, is_bot, missing_scope, not_allowed_token_type,
  not_authed, ratelimited, token_revoked, unknown_method]

methods:
  api.test:
    calls_per_minute: 100
    optional: [error]
  apps.connections.open:
    calls_per_minute: 50
    reply: [url]
    errors: [internal_error, invalid_auth]
  auth.teams.list:
    calls_per_minute: 20
    optional: [cursor, include_icon, limit]
    errors: [invalid_cursor, invalid_limit]
  auth.test:
    errors: [internal_error, invalid_auth]
  blocks.validate:
    optional: [blocks, message, view]
    errors: [invalid_arguments, invalid_blocks, invalid_view]
  bots.info:
    scopes: ['users:read']
    calls_per_minute: 50
    optional: [bot, team_id]
    errors: [bot_not_found, missing_argument]
  chat.delete:
    scopes: ['chat:write']
    calls_per_minute: 50
    required: [channel, ts]
    optional: [as_user]
    reply: [channel, ts]
    errors: [cant_delete_message, channel_not_found, message_not_found]
  chat.getPermalink:
    required: [channel, message_ts]
    reply: [channel, permalink]
    errors: [channel_not_found, message_not_found]
  chat.postEphemeral:
    scopes: ['chat:write']
    calls_per_minute: 100
    required: [channel, user]
    optional: [as_user, attachments, blocks, icon_emoji, icon_url, link_names, markdown_text, metadata, parse, text,
      thread_ts, username]
    limits:
      attachments: {length: 100, error: too_many_attachments}
    reply: [message_ts]
    errors: [cannot_reply_to_message, channel_not_found, invalid_blocks, invalid_blocks_format, is_archived,
      markdown_text_conflict, messages_tab_disabled, msg_too_long, no_text, not_in_channel, too_many_attachments,
      user_not_in_channel]
  chat.postMessage:
    scopes: ['chat:write']
    required: [channel]
    optional: [as_user, attachments, blocks, current_draft_last_updated_ts, icon_emoji, icon_url, link_names,
      markdown_text, metadata, mrkdwn, parse, reply_broadcast, text, thread_ts, unfurl_links, unfurl_media, username]
    limits:
      attachments: {length: 100, error: too_many_attachments}
    reply: [channel, ts]
    errors: [cannot_reply_to_message, channel_not_found, invalid_blocks, invalid_blocks_format, invalid_metadata_format,
      invalid_metadata_schema, is_archived, markdown_text_conflict, messages_tab_disabled, msg_blocks_too_long, no_text,
      not_in_channel, too_many_attachments]
  chat.update:
    scopes: ['chat:write']
    calls_per_minute: 50
    required: [channel, ts]
    optional: [as_user, attachments, blocks, file_ids, link_names, markdown_text, metadata, parse, reply_broadcast,
      text, unfurled_attachments]
    limits:
      attachments: {length: 100, error: too_many_attachments}
      text: {length: 4000, error: msg_too_long}
    reply: [channel, message, text, ts]
    errors: [cant_update_message, channel_not_found, file_not_found, invalid_blocks, invalid_blocks_format,
      invalid_metadata_format, invalid_metadata_schema, markdown_text_conflict, message_not_found, msg_too_long,
      no_text, too_many_attachments]
  conversations.history:
    scopes: ['channels:history', 'groups:history', 'im:history', 'mpim:history']
    calls_per_minute: 50
    required: [channel]
    optional: [cursor, include_all_metadata, inclusive, latest, limit, oldest]
    reply: [channel_actions_count, channel_actions_ts, has_more, messages]
    errors: [channel_not_found, invalid_cursor, not_in_channel]
  conversations.info:
    scopes: ['channels:read', 'groups:read', 'im:read', 'mpim:read']
    calls_per_minute: 50
    required: [channel]
    optional: [include_locale, include_num_members]
    reply: [channel]
    errors: [channel_not_found]
  conversations.join:
    scopes: ['channels:join']
    calls_per_minute: 50
    required: [channel]
    reply: [channel]
    errors: [channel_not_found, is_archived, method_not_supported_for_channel_type]
  conversations.list:
    scopes: ['channels:read', 'groups:read', 'im:read', 'mpim:read']
    calls_per_minute: 20
    optional: [cursor, exclude_archived, limit, team_id, types]
    reply: [channels]
    errors: [invalid_auth, invalid_cursor, invalid_types, method_not_supported_for_channel_type, missing_argument]
  conversations.members:
    scopes: ['channels:read', 'groups:read', 'im:read', 'mpim:read']
    calls_per_minute: 100
    required: [channel]
    optional: [cursor, limit]
    reply: [members]
    errors: [channel_not_found, invalid_cursor, method_not_supported_for_channel_type]
  conversations.open:
    scopes: ['channels:manage', 'groups:write', 'im:write', 'mpim:write']
    calls_per_minute: 50
    optional: [channel, prevent_creation, return_im, users]
    errors: [channel_not_found, invalid_user_combination, method_not_supported_for_channel_type, user_not_found,
      users_list_not_supplied]
  conversations.replies:
    scopes: ['channels:history', 'groups:history', 'im:history', 'mpim:history']
    calls_per_minute: 50
    required: [channel, ts]
    optional: [cursor, include_all_metadata, inclusive, latest, limit, oldest]
    reply: [messages]
    errors: [channel_not_found, invalid_cursor, method_not_supported_for_channel_type, thread_not_found]
  files.completeUploadExternal:
    scopes: ['files:write']
    calls_per_minute: 100
    required: [files]
    optional: [blocks, channel_id, channels, icon_emoji, icon_url, initial_comment, thread_ts, username]
    reply: [files]
    errors: [channel_not_found, file_not_found, invalid_auth, invalid_blocks, invalid_channel, not_in_channel]
  files.getUploadURLExternal:
    scopes: ['files:write']
    calls_per_minute: 100
    required: [filename, length]
    optional: [alt_txt, snippet_type]
    limits:
      alt_txt: {length: 1000, error: alt_txt_too_large}
    reply: [file_id, upload_url]
    errors: [alt_txt_too_large, file_upload_size_restricted, invalid_auth, missing_argument, snippet_too_large]
  files.info:
    scopes: ['files:read']
    calls_per_minute: 100
    required: [file]
    optional: [count, cursor, limit, page]
    reply: [file]
    errors: [file_not_found, invalid_auth]
  reactions.add:
    scopes: ['reactions:write']
    calls_per_minute: 50
    required: [channel, name, timestamp]
    errors: [already_reacted, channel_not_found, invalid_name, is_archived, message_not_found, no_item_specified]
  reactions.remove:
    scopes: ['reactions:write']
    calls_per_minute: 20
    required: [name]
    optional: [channel, file, file_comment, timestamp]
    errors: [channel_not_found, file_not_found, invalid_name, message_not_found, no_item_specified, no_reaction]
  team.info:
    scopes: ['team:read']
    calls_per_minute: 50
    optional: [domain, team]
    errors: [invalid_auth, user_not_found]
  usergroups.list:
    scopes: ['usergroups:read']
    calls_per_minute: 20
    optional: [include_count, include_disabled, include_users, team_id]
    reply: [usergroups]
    errors: [invalid_auth, invalid_cursor, missing_argument]
  usergroups.users.list:
    scopes: ['usergroups:read']
    calls_per_minute: 20
    required: [usergroup]
    optional: [include_disabled, team_id]
    reply: [users]
    errors: [invalid_auth, invalid_cursor, no_such_subteam]
  users.info:
    scopes: ['users:read']
    calls_per_minute: 100
    required: [user]
    optional: [include_locale]
    errors: [user_not_found]
  users.list:
    scopes: ['users:read']
    calls_per_minute: 20
    optional: [cursor, include_locale, limit, team_id]
    reply: [cache_ts, members]
    errors: [invalid_cursor, missing_argument]
  views.open:
    calls_per_minute: 100
    required: [view]
    optional: [interactivity_pointer, trigger_id]
    reply: [view]
    errors: [exchanged_trigger_id, expired_trigger_id, invalid_arguments, invalid_trigger_id, view_too_large]
  views.publish:
    calls_per_minute: 100
    required: [user_id, view]
    optional: [hash, interactivity_pointer]
    reply: [view]
    errors: [hash_conflict, invalid_arguments, not_enabled, view_too_large]
  views.push:
    calls_per_minute: 100
    required: [view]
    optional: [interactivity_pointer, trigger_id]
    reply: [view]
    errors: [exchanged_trigger_id, expired_trigger_id, invalid_arguments, invalid_trigger_id, not_found,
      push_limit_reached, view_too_large]
  views.update:
    calls_per_minute: 100
    required: [view]
    optional: [external_id, hash, view_id]
    reply: [view]
    errors: [hash_conflict, not_found, view_too_large]
